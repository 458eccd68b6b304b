//! The fields of each map in the most common objects. Source: `k8s.io/api`, groups core, apps and batch.

const OBJECT: &str = "apiVersion binaryData data immutable items kind metadata rules secrets spec status stringData subsets type webhooks";

/// The keys of maps and lists, each with the fields of those maps or of the lists' items. The key of a document is empty.
const FIELDS: &[(&str, &str)] = &[
    ("", OBJECT),
    ("items", "apiVersion data fieldRef key kind metadata mode path spec status type"),
    ("template jobTemplate volumeClaimTemplates", "apiVersion kind metadata spec"),
    (
        "metadata",
        "annotations creationTimestamp deletionGracePeriodSeconds deletionTimestamp finalizers generateName generation labels \
         managedFields name namespace ownerReferences resourceVersion selfLink uid",
    ),
    ("ownerReferences", "apiVersion blockOwnerDeletion controller kind name uid"),
    (
        "spec",
        "accessModes activeDeadlineSeconds affinity automountServiceAccountToken backoffLimit clusterIP clusterIPs completionMode \
         completions concurrencyPolicy containers dnsConfig dnsPolicy enableServiceLinks ephemeralContainers externalTrafficPolicy \
         hostNetwork hostPID hostname imagePullSecrets initContainers internalTrafficPolicy ipFamilies ipFamilyPolicy jobTemplate \
         minReadySeconds nodeName nodeSelector parallelism paused podCIDR podCIDRs podManagementPolicy ports preemptionPolicy priority \
         priorityClassName progressDeadlineSeconds providerID readinessGates replicas resources restartPolicy revisionHistoryLimit \
         runtimeClassName schedule schedulerName schedulingGates securityContext selector serviceAccount serviceAccountName serviceName \
         sessionAffinity storageClassName strategy subdomain suspend taints template terminationGracePeriodSeconds tolerations \
         topologySpreadConstraints type unschedulable updateStrategy volumeClaimTemplates volumeMode volumeName volumes",
    ),
    (
        "containers initContainers ephemeralContainers",
        "args command env envFrom image imagePullPolicy lifecycle livenessProbe name ports readinessProbe resizePolicy resources \
         restartPolicy securityContext startupProbe stdin terminationMessagePath terminationMessagePolicy tty volumeMounts workingDir",
    ),
    ("env httpHeaders", "name value valueFrom"),
    ("envFrom", "configMapRef prefix secretRef"),
    ("valueFrom", "configMapKeyRef fieldRef resourceFieldRef secretKeyRef"),
    ("configMapKeyRef secretKeyRef configMapRef secretRef imagePullSecrets schedulingGates", "key name optional"),
    ("fieldRef", "apiVersion fieldPath"),
    ("ports", "appProtocol containerPort hostPort name nodePort port protocol targetPort"),
    (
        "livenessProbe readinessProbe startupProbe",
        "exec failureThreshold grpc httpGet initialDelaySeconds periodSeconds successThreshold tcpSocket timeoutSeconds",
    ),
    ("httpGet tcpSocket grpc", "host httpHeaders path port scheme"),
    ("resources", "claims limits requests"),
    (
        "securityContext",
        "allowPrivilegeEscalation capabilities fsGroup privileged readOnlyRootFilesystem runAsGroup runAsNonRoot runAsUser seccompProfile",
    ),
    ("capabilities", "add drop"),
    ("volumeMounts", "mountPath mountPropagation name readOnly recursiveReadOnly subPath"),
    ("volumes", "configMap csi downwardAPI emptyDir hostPath name nfs persistentVolumeClaim projected secret"),
    ("configMap", "defaultMode items name optional"),
    ("secret", "defaultMode items optional secretName"),
    ("hostPath", "path type"),
    ("persistentVolumeClaim", "claimName readOnly"),
    ("projected", "defaultMode sources"),
    ("sources", "configMap downwardAPI secret serviceAccountToken"),
    ("serviceAccountToken", "audience expirationSeconds path"),
    ("tolerations taints", "effect key operator timeAdded tolerationSeconds value"),
    ("matchExpressions matchFields", "key operator values"),
    ("strategy updateStrategy", "rollingUpdate type"),
    ("rollingUpdate", "maxSurge maxUnavailable partition"),
    (
        "status",
        "accessModes active addresses allocatable availableReplicas capacity completionTime conditions containerStatuses \
         currentNumberScheduled currentReplicas currentRevision daemonEndpoints desiredNumberScheduled ephemeralContainerStatuses failed \
         hostIP hostIPs images initContainerStatuses loadBalancer message nodeInfo nominatedNodeName numberAvailable numberMisscheduled \
         numberReady numberUnavailable observedGeneration phase podIP podIPs qosClass readyReplicas reason replicas startTime succeeded \
         unavailableReplicas updateRevision updatedNumberScheduled updatedReplicas",
    ),
    ("conditions", "lastHeartbeatTime lastProbeTime lastTransitionTime lastUpdateTime message observedGeneration reason status type"),
    (
        "containerStatuses initContainerStatuses ephemeralContainerStatuses",
        "allocatedResources containerID image imageID lastState name ready resources restartCount started state user volumeMounts",
    ),
    ("state lastState", "running terminated waiting"),
    ("waiting", "message reason"),
    ("running", "startedAt"),
    ("terminated", "containerID exitCode finishedAt message reason signal startedAt"),
    ("linux", "gid supplementalGroups uid"),
    ("hostIPs podIPs", "ip"),
    ("addresses", "address type"),
    ("images", "names sizeBytes"),
];

/// Maps whose keys are not fixed.
const FREE: &str =
    "allocatable allocatedResources annotations capacity data labels limits matchLabels nodeInfo nodeSelector requests selector";

fn has(words: &str, word: &str) -> bool {
    words.split(' ').any(|it| it == word)
}

/// The fields of a known map.
#[derive(Clone, Copy)]
pub(super) struct Fields(&'static str);

impl Fields {
    /// The fields below a key.
    pub(super) fn below(key: &str) -> Option<Self> {
        FIELDS.iter().find(|(keys, _)| has(keys, key)).map(|(_, fields)| Self(fields))
    }

    pub(super) fn contains(self, key: &str) -> bool {
        has(self.0, key)
    }
}

/// Whether the map below a key may have any keys.
pub(super) fn is_free(key: &str) -> bool {
    has(FREE, key)
}

/// Whether a key is a field of any known map.
pub(super) fn is_known(key: &str) -> bool {
    FIELDS.iter().any(|(_, fields)| has(fields, key))
}

/// Whether a key is a top-level field of an object.
pub(super) fn is_top_level(key: &str) -> bool {
    has(OBJECT, key)
}
