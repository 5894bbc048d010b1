package dev.ariadne.maven;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a package whose classes are public only because Maven instantiates them. They may change in any release. */
@Documented
@Target(ElementType.PACKAGE)
@interface Internal {}
