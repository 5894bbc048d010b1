/**
 * The client side of the store's protocol. Retried updates take effect at most once, and each operation ends as done,
 * refused or unknown.
 */
@NullMarked
package dev.ariadne.kvstore.client;

import org.jspecify.annotations.NullMarked;
