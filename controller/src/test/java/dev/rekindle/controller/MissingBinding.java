package dev.rekindle.controller;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Takes the binding of an admission policy away until it is closed. */
public record MissingBinding(KubernetesClient admin, ValidatingAdmissionPolicyBinding binding)
        implements AutoCloseable {
    public static MissingBinding of(KubernetesClient admin, String policy) {
        String name = policy + ".rekindle.dev";
        var binding = admin.admissionRegistration()
                .v1()
                .validatingAdmissionPolicyBindings()
                .withName(name)
                .require();
        admin.resource(binding).delete();
        binding.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withLabels(binding.getMetadata().getLabels())
                .build());
        return new MissingBinding(admin, binding);
    }

    /** Uses kubectl's field manager, so that later installs do not conflict. */
    @Override
    public void close() {
        admin.resource(binding).fieldManager("kubectl").serverSideApply();
    }
}
