package dev.rekindle.controller.schedule;

import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.api.backup.EtcdBackupSpec;
import dev.rekindle.api.schedule.BackupTemplate;
import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleStatus;
import dev.rekindle.controller.backup.BackupReconciler;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.schedule.ScheduledBackup.ScheduleLabels;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

    /** Identifies an EtcdBackupSchedule. The UID distinguishes it from others that had its name. */
    record ScheduleId(String namespace, String name, String uid) {

        static ScheduleId of(EtcdBackupSchedule schedule) {
            return new ScheduleId(
                    schedule.getMetadata().getNamespace(),
                    schedule.getMetadata().getName(),
                    schedule.getMetadata().getUid());
        }

        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }
