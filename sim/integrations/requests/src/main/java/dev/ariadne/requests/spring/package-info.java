/** The hook for Spring MVC and for Spring's test framework. {@code META-INF/spring.factories} names its entry point. */
@Internal
@NullMarked
package dev.ariadne.requests.spring;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.NullMarked;
