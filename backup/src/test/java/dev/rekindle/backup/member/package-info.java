/** Tests of member selection and comparison, without a server. */
@NullMarked
package dev.rekindle.backup.member;

import org.jspecify.annotations.NullMarked;
