package dev.ariadne.kvstore.command;

/** Any operation that a client can execute. Each operation produces one {@link Result}. */
public sealed interface Operation permits KvOperation, Command, Administration {}
