package dev.rekindle.controller.restore.target;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The data volume of one member.
 *
 * @param claim the name of its PersistentVolumeClaim; empty for other volumes, such as an emptyDir
 * @param exists whether the claim exists
 * @param leaving whether the claim is being deleted, or its owner is already deleted
 * @param capacity in bytes, actual or else requested; empty if unknown
 * @param exclusive whether only one pod at a time can use the claim
 */
public record DataVolume(
        String pod,
        Optional<String> claim,
        boolean exists,
        boolean leaving,
        OptionalLong capacity,
        boolean exclusive) {}
