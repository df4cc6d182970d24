/**
 * Selects the source member and compares its snapshot with the others. {@link dev.rekindle.backup.member.ClusterSurvey}
 * queries the members. {@link dev.rekindle.backup.member.MemberChoice} and {@link
 * dev.rekindle.backup.member.CrossMemberCheck} are pure functions of the responses.
 */
@NullMarked
package dev.rekindle.backup.member;

import org.jspecify.annotations.NullMarked;
