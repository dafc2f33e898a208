# What kube-apiserver writes at its start: the roles and bindings that every cluster of v1.36 has with its default feature
# gates. Facts from plugin/pkg/auth/authorizer/rbac/bootstrappolicy. Each object gets the label kubernetes.io/bootstrapping
# and the annotation of automatic updates; the lists of a rule are sorted, as the server keeps them.
#
# `aggregates: X` is a role made of every role labelled aggregate-to-X; `aggregatesTo: X` is that label. A controller's role is
# system:controller:NAME, bound to the account NAME of kube-system; a binding without `role` is of the role of its own name.
#
# A rule reads `VERBS on RESOURCES [named NAMES] in GROUPS`, or `VERBS at URLS`. `core` is the group without a name.
clusterRoles:
- name: cluster-admin
  rules:
  - "* on * in *"
  - "* at *"
- name: "system:discovery"
  rules:
  - get at /api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/
- name: "system:monitoring"
  rules:
  - get at /flagz /healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/* /statusz
  - get on nodes/metrics in core
- name: "system:basic-user"
  rules:
  - create on selfsubjectaccessreviews selfsubjectrulesreviews in authorization.k8s.io
  - create on selfsubjectreviews in authentication.k8s.io
- name: "system:public-info-viewer"
  rules:
  - get at /healthz /livez /readyz /version /version/
- name: admin
  aggregates: admin
- name: edit
  aggregates: edit
  aggregatesTo: admin
- name: view
  aggregates: view
  aggregatesTo: edit
- name: "system:aggregate-to-admin"
  aggregatesTo: admin
  rules:
  - create on localsubjectaccessreviews in authorization.k8s.io
  - create delete deletecollection get list patch update watch on rolebindings roles in rbac.authorization.k8s.io
- name: "system:aggregate-to-edit"
  aggregatesTo: edit
  rules:
  - get list watch on pods/attach pods/exec pods/portforward pods/proxy secrets services/proxy in core
  - impersonate on serviceaccounts in core
  - create delete deletecollection patch update on pods pods/attach pods/exec pods/portforward pods/proxy in core
  - create on pods/eviction in core
  - create delete deletecollection patch update on configmaps persistentvolumeclaims replicationcontrollers replicationcontrollers/scale secrets serviceaccounts services services/proxy in core
  - create on serviceaccounts/token in core
  - create delete deletecollection patch update on events in core events.k8s.io
  - create delete deletecollection patch update on daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale statefulsets statefulsets/scale in apps
  - create delete deletecollection patch update on horizontalpodautoscalers in autoscaling
  - create delete deletecollection patch update on cronjobs jobs in batch
  - create delete deletecollection patch update on daemonsets deployments deployments/rollback deployments/scale ingresses networkpolicies replicasets replicasets/scale replicationcontrollers/scale in extensions
  - create delete deletecollection patch update on poddisruptionbudgets in policy
  - create delete deletecollection patch update on ingresses networkpolicies in networking.k8s.io
  - create delete deletecollection get list patch update watch on leases in coordination.k8s.io
  - create delete deletecollection patch update on resourceclaims resourceclaimtemplates in resource.k8s.io
- name: "system:aggregate-to-view"
  aggregatesTo: view
  rules:
  - get list watch on configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods replicationcontrollers replicationcontrollers/scale serviceaccounts services services/status in core
  - get list watch on bindings limitranges namespaces/status pods/log pods/status replicationcontrollers/status resourcequotas resourcequotas/status in core
  - get list watch on namespaces in core
  - get list watch on events in core events.k8s.io
  - get list watch on endpointslices in discovery.k8s.io
  - get list watch on controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale statefulsets/status in apps
  - get list watch on horizontalpodautoscalers horizontalpodautoscalers/status in autoscaling
  - get list watch on cronjobs cronjobs/status jobs jobs/status in batch
  - get list watch on daemonsets daemonsets/status deployments deployments/scale deployments/status ingresses ingresses/status networkpolicies replicasets replicasets/scale replicasets/status replicationcontrollers/scale in extensions
  - get list watch on poddisruptionbudgets poddisruptionbudgets/status in policy
  - get list watch on ingresses ingresses/status networkpolicies in networking.k8s.io
  - get list watch on resourceclaims resourceclaims/status resourceclaimtemplates in resource.k8s.io
- name: "system:heapster"
  rules:
  - get list watch on events namespaces nodes pods in core
  - get list watch on deployments in extensions
- name: "system:node"
  rules:
  - create on tokenreviews in authentication.k8s.io
  - create on localsubjectaccessreviews subjectaccessreviews in authorization.k8s.io
  - get list watch on services in core
  - create get list watch on nodes in core
  - patch update on nodes/status in core
  - patch update on nodes in core
  - create patch update on events in core events.k8s.io
  - get list watch on pods in core
  - create delete on pods in core
  - patch update on pods/status in core
  - create on pods/eviction in core
  - get list watch on configmaps secrets in core
  - get on persistentvolumeclaims persistentvolumes in core
  - get on endpoints in core
  - create get list watch on certificatesigningrequests in certificates.k8s.io
  - create delete get patch update on leases in coordination.k8s.io
  - get on volumeattachments in storage.k8s.io
  - create on serviceaccounts/token in core
  - get patch update on persistentvolumeclaims/status in core
  - get list watch on csidrivers in storage.k8s.io
  - create delete get patch update on csinodes in storage.k8s.io
  - get list watch on runtimeclasses in node.k8s.io
  - get on resourceclaims in resource.k8s.io
  - deletecollection on resourceslices in resource.k8s.io
  - get on serviceaccounts in core
- name: "system:node-problem-detector"
  rules:
  - get on nodes in core
  - patch on nodes/status in core
  - create patch update on events in core events.k8s.io
- name: "system:kubelet-api-admin"
  rules:
  - get list watch on nodes in core
  - proxy on nodes in core
  - "* on nodes/log nodes/metrics nodes/proxy nodes/stats in core"
  - "* on nodes/configz nodes/healthz nodes/pods in core"
- name: "system:node-bootstrapper"
  rules:
  - create get list watch on certificatesigningrequests in certificates.k8s.io
- name: "system:auth-delegator"
  rules:
  - create on tokenreviews in authentication.k8s.io
  - create on subjectaccessreviews in authorization.k8s.io
- name: "system:kube-aggregator"
  rules:
  - get list watch on endpoints services in core
- name: "system:kube-controller-manager"
  rules:
  - create patch update on events in core events.k8s.io
  - create on leases in coordination.k8s.io
  - get update on leases named kube-controller-manager in coordination.k8s.io
  - create on secrets serviceaccounts in core
  - delete on secrets in core
  - get on configmaps namespaces secrets serviceaccounts in core
  - update on secrets serviceaccounts in core
  - create on tokenreviews in authentication.k8s.io
  - create on subjectaccessreviews in authorization.k8s.io
  - list watch on * in *
  - create on serviceaccounts/token in core
- name: "system:kube-dns"
  rules:
  - list watch on endpoints services in core
- name: "system:persistent-volume-provisioner"
  rules:
  - create delete get list watch on persistentvolumes in core
  - get list update watch on persistentvolumeclaims in core
  - get list watch on storageclasses in storage.k8s.io
  - watch on events in core
  - create patch update on events in core events.k8s.io
- name: "system:certificates.k8s.io:certificatesigningrequests:nodeclient"
  rules:
  - create on certificatesigningrequests/nodeclient in certificates.k8s.io
- name: "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient"
  rules:
  - create on certificatesigningrequests/selfnodeclient in certificates.k8s.io
- name: "system:volume-scheduler"
  rules:
  - get list patch update watch on persistentvolumes in core
  - get list watch on storageclasses in storage.k8s.io
  - get list patch update watch on persistentvolumeclaims in core
- name: "system:certificates.k8s.io:legacy-unknown-approver"
  rules:
  - approve on signers named kubernetes.io/legacy-unknown in certificates.k8s.io
- name: "system:certificates.k8s.io:kubelet-serving-approver"
  rules:
  - approve on signers named kubernetes.io/kubelet-serving in certificates.k8s.io
- name: "system:certificates.k8s.io:kube-apiserver-client-approver"
  rules:
  - approve on signers named kubernetes.io/kube-apiserver-client in certificates.k8s.io
- name: "system:certificates.k8s.io:kube-apiserver-client-kubelet-approver"
  rules:
  - approve on signers named kubernetes.io/kube-apiserver-client-kubelet in certificates.k8s.io
- name: "system:service-account-issuer-discovery"
  rules:
  - get at /.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/
- name: "system:node-proxier"
  rules:
  - list watch on endpoints services in core
  - get list watch on nodes in core
  - create patch update on events in core events.k8s.io
  - list watch on servicecidrs in networking.k8s.io
  - list watch on endpointslices in discovery.k8s.io
- name: "system:kube-scheduler"
  rules:
  - create patch update on events in core events.k8s.io
  - create on leases in coordination.k8s.io
  - get list update watch on leases named kube-scheduler in coordination.k8s.io
  - create delete deletecollection get list patch update watch on leasecandidates in coordination.k8s.io
  - get list watch on nodes in core
  - delete get list watch on pods in core
  - create on bindings pods/binding in core
  - patch update on pods/status in core
  - get list watch on replicationcontrollers services in core
  - get list watch on replicasets in apps extensions
  - get list watch on statefulsets in apps
  - get list watch on poddisruptionbudgets in policy
  - get list watch on persistentvolumeclaims persistentvolumes in core
  - create on tokenreviews in authentication.k8s.io
  - create on subjectaccessreviews in authorization.k8s.io
  - get list watch on csinodes in storage.k8s.io
  - get list watch on volumeattachments in storage.k8s.io
  - get list watch on namespaces in core
  - get list watch on csidrivers in storage.k8s.io
  - get list watch on csistoragecapacities in storage.k8s.io
  - get list watch on deviceclasses in resource.k8s.io
  - get list patch update watch on resourceclaims in resource.k8s.io
  - get list patch update watch on resourceclaims/status in resource.k8s.io
  - update on pods/finalizers in core
  - get list watch on resourceslices in resource.k8s.io
  - create delete on resourceclaims in resource.k8s.io
  - patch update on resourceclaims/binding in resource.k8s.io
controllers:
- name: attachdetach-controller
  rules:
  - list watch on persistentvolumeclaims persistentvolumes in core
  - get list watch on nodes in core
  - patch update on nodes/status in core
  - list watch on pods in core
  - create patch update on events in core events.k8s.io
  - create delete get list watch on volumeattachments in storage.k8s.io
  - get list watch on csidrivers in storage.k8s.io
  - get list watch on csinodes in storage.k8s.io
- name: clusterrole-aggregation-controller
  rules:
  - escalate get list patch update watch on clusterroles in rbac.authorization.k8s.io
- name: cronjob-controller
  rules:
  - get list update watch on cronjobs in batch
  - create delete get list patch update watch on jobs in batch
  - update on cronjobs/status in batch
  - update on cronjobs/finalizers in batch
  - delete list watch on pods in core
  - create patch update on events in core events.k8s.io
- name: daemon-set-controller
  rules:
  - get list watch on daemonsets in apps extensions
  - update on daemonsets/status in apps extensions
  - update on daemonsets/finalizers in apps extensions
  - list watch on nodes in core
  - create delete list patch watch on pods in core
  - create on pods/binding in core
  - create delete get list patch update watch on controllerrevisions in apps
  - create patch update on events in core events.k8s.io
- name: deployment-controller
  rules:
  - get list update watch on deployments in apps extensions
  - update on deployments/status in apps extensions
  - update on deployments/finalizers in apps extensions
  - create delete get list patch update watch on replicasets in apps extensions
  - get list update watch on pods in core
  - create patch update on events in core events.k8s.io
- name: disruption-controller
  rules:
  - get list watch on deployments in apps extensions
  - get list watch on replicasets in apps extensions
  - get list watch on replicationcontrollers in core
  - get list watch on poddisruptionbudgets in policy
  - get list watch on statefulsets in apps
  - update on poddisruptionbudgets/status in policy
  - patch update on pods/status in core
  - get on */scale in *
  - create patch update on events in core events.k8s.io
- name: endpoint-controller
  rules:
  - get list watch on pods services in core
  - create delete get list update watch on endpoints in core
  - create on endpoints/restricted in core
  - create patch update on events in core events.k8s.io
- name: endpointslice-controller
  rules:
  - get list watch on nodes pods services in core
  - update on services/finalizers in core
  - create delete get list update watch on endpointslices in discovery.k8s.io
  - create patch update on events in core events.k8s.io
- name: endpointslicemirroring-controller
  rules:
  - get list watch on endpoints services in core
  - update on services/finalizers in core
  - update on endpoints/finalizers in core
  - create delete get list update watch on endpointslices in discovery.k8s.io
  - create patch update on events in core events.k8s.io
- name: expand-controller
  rules:
  - get list patch update watch on persistentvolumes in core
  - patch update on persistentvolumeclaims/status in core
  - get list watch on persistentvolumeclaims in core
  - create patch update on events in core events.k8s.io
- name: ephemeral-volume-controller
  rules:
  - get list watch on pods in core
  - update on pods/finalizers in core
  - create get list watch on persistentvolumeclaims in core
  - create patch update on events in core events.k8s.io
- name: resource-claim-controller
  rules:
  - get list watch on pods in core
  - update on pods/finalizers in core
  - create delete get list watch on resourceclaims in resource.k8s.io
  - patch update on resourceclaims resourceclaims/status in resource.k8s.io
  - patch update on pods/status in core
  - create patch update on events in core events.k8s.io
  - patch update on resourceclaims/binding in resource.k8s.io
- name: device-taint-eviction-controller
  rules:
  - delete get list watch on pods in core
  - patch update on pods/status in core
  - get list watch on resourceclaims in resource.k8s.io
  - get list watch on resourceslices in resource.k8s.io
  - get list watch on deviceclasses in resource.k8s.io
  - create patch update on events in core events.k8s.io
- name: generic-garbage-collector
  rules:
  - delete get list patch update watch on * in *
  - create patch update on events in core events.k8s.io
- name: horizontal-pod-autoscaler
  rules:
  - get list watch on horizontalpodautoscalers in autoscaling
  - update on horizontalpodautoscalers/status in autoscaling
  - get update on */scale in *
  - list watch on pods in core
  - list watch on pods in metrics.k8s.io
  - get list watch on * in custom.metrics.k8s.io
  - get list watch on * in external.metrics.k8s.io
  - create patch update on events in core events.k8s.io
- name: job-controller
  rules:
  - get list patch update watch on jobs in batch
  - update on jobs/status in batch
  - update on jobs/finalizers in batch
  - create delete list patch watch on pods in core
  - create patch update on events in core events.k8s.io
- name: namespace-controller
  rules:
  - delete get list watch on namespaces in core
  - update on namespaces/finalize namespaces/status in core
  - delete deletecollection get list watch on * in *
- name: node-controller
  rules:
  - delete get list patch update watch on nodes in core
  - patch update on nodes/status in core
  - patch update on pods/status in core
  - delete get list watch on pods in core
  - create patch update on events in core events.k8s.io
- name: persistent-volume-binder
  rules:
  - create delete get list update watch on persistentvolumes in core
  - update on persistentvolumes/status in core
  - get list update watch on persistentvolumeclaims in core
  - update on persistentvolumeclaims/status in core
  - create delete get list watch on pods in core
  - get list watch on storageclasses in storage.k8s.io
  - list watch on nodes in core
  - create patch update on events in core events.k8s.io
  - watch on events in core
- name: pod-garbage-collector
  rules:
  - delete list watch on pods in core
  - get list watch on nodes in core
  - patch on pods/status in core
- name: replicaset-controller
  rules:
  - get list update watch on replicasets in apps extensions
  - update on replicasets/status in apps extensions
  - update on replicasets/finalizers in apps extensions
  - create delete list patch watch on pods in core
  - create patch update on events in core events.k8s.io
- name: replication-controller
  rules:
  - get list update watch on replicationcontrollers in core
  - update on replicationcontrollers/status in core
  - update on replicationcontrollers/finalizers in core
  - create delete list patch watch on pods in core
  - create patch update on events in core events.k8s.io
- name: resourcequota-controller
  rules:
  - list watch on * in *
  - update on resourcequotas/status in core
  - create patch update on events in core events.k8s.io
- name: route-controller
  rules:
  - list watch on nodes in core
  - patch on nodes/status in core
  - create patch update on events in core events.k8s.io
- name: service-account-controller
  rules:
  - create on serviceaccounts in core
  - create patch update on events in core events.k8s.io
- name: service-controller
  rules:
  - get list watch on services in core
  - patch update on services/status in core
  - list watch on nodes in core
  - create patch update on events in core events.k8s.io
- name: service-cidrs-controller
  rules:
  - get list patch update watch on servicecidrs in networking.k8s.io
  - patch update on servicecidrs/finalizers in networking.k8s.io
  - patch update on servicecidrs/status in networking.k8s.io
  - get list watch on ipaddresses in networking.k8s.io
  - create patch update on events in core events.k8s.io
- name: statefulset-controller
  rules:
  - list watch on pods in core
  - get list watch on statefulsets in apps
  - update on statefulsets/status in apps
  - update on statefulsets/finalizers in apps
  - create delete get patch update on pods in core
  - create delete get list patch update watch on controllerrevisions in apps
  - create get list watch on persistentvolumeclaims in core
  - delete update on persistentvolumeclaims in core
  - update on pods/finalizers in core
  - create patch update on events in core events.k8s.io
- name: ttl-controller
  rules:
  - list patch update watch on nodes in core
  - create patch update on events in core events.k8s.io
- name: certificate-controller
  rules:
  - delete get list watch on certificatesigningrequests in certificates.k8s.io
  - update on certificatesigningrequests/approval certificatesigningrequests/status in certificates.k8s.io
  - approve on signers named kubernetes.io/kube-apiserver-client-kubelet in certificates.k8s.io
  - sign on signers named kubernetes.io/kube-apiserver-client kubernetes.io/kube-apiserver-client-kubelet kubernetes.io/kubelet-serving kubernetes.io/legacy-unknown in certificates.k8s.io
  - create on subjectaccessreviews in authorization.k8s.io
  - create patch update on events in core events.k8s.io
- name: pvc-protection-controller
  rules:
  - get list update watch on persistentvolumeclaims in core
  - update on persistentvolumeclaims/status in core
  - get list watch on pods in core
  - create patch update on events in core events.k8s.io
- name: pv-protection-controller
  rules:
  - get list update watch on persistentvolumes in core
  - create patch update on events in core events.k8s.io
- name: volumeattributesclass-protection-controller
  rules:
  - get list watch on persistentvolumeclaims in core
  - get list watch on persistentvolumes in core
  - get list update watch on volumeattributesclasses in storage.k8s.io
  - create patch update on events in core events.k8s.io
- name: ttl-after-finished-controller
  rules:
  - delete get list watch on jobs in batch
  - create patch update on events in core events.k8s.io
- name: root-ca-cert-publisher
  rules:
  - create update on configmaps in core
  - create patch update on events in core events.k8s.io
- name: validatingadmissionpolicy-status-controller
  rules:
  - get list watch on validatingadmissionpolicies in admissionregistration.k8s.io
  - get patch update on validatingadmissionpolicies/status in admissionregistration.k8s.io
  - create patch update on events in core events.k8s.io
- name: legacy-service-account-token-cleaner
  rules:
  - get on configmaps named kube-apiserver-legacy-service-account-token-tracking in core
  - delete patch on secrets in core
- name: selinux-warning-controller
  rules:
  - create patch update on events in core events.k8s.io
  - get list watch on persistentvolumes in core
  - get list watch on persistentvolumeclaims in core
  - get list watch on pods in core
  - get list watch on csidrivers in storage.k8s.io
clusterRoleBindings:
- name: cluster-admin
  subjects: [{kind: Group, name: "system:masters"}]
- name: "system:monitoring"
  subjects: [{kind: Group, name: "system:monitoring"}]
- name: "system:discovery"
  subjects: [{kind: Group, name: "system:authenticated"}]
- name: "system:basic-user"
  subjects: [{kind: Group, name: "system:authenticated"}]
- name: "system:public-info-viewer"
  subjects: [{kind: Group, name: "system:authenticated"}, {kind: Group, name: "system:unauthenticated"}]
- name: "system:node-proxier"
  subjects: [{kind: User, name: "system:kube-proxy"}]
- name: "system:kube-controller-manager"
  subjects: [{kind: User, name: "system:kube-controller-manager"}]
- name: "system:kube-dns"
  subjects: [{kind: ServiceAccount, name: kube-dns, namespace: kube-system}]
- name: "system:kube-scheduler"
  subjects: [{kind: User, name: "system:kube-scheduler"}]
- name: "system:volume-scheduler"
  subjects: [{kind: User, name: "system:kube-scheduler"}]
- name: "system:node"
- name: "system:service-account-issuer-discovery"
  subjects: [{kind: Group, name: "system:serviceaccounts"}]
roles:
- name: extension-apiserver-authentication-reader
  namespace: kube-system
  rules:
  - get list watch on configmaps named extension-apiserver-authentication in core
- name: "system:controller:bootstrap-signer"
  namespace: kube-system
  rules:
  - get list watch on secrets in core
- name: "system:controller:cloud-provider"
  namespace: kube-system
  rules:
  - create get list watch on configmaps in core
- name: "system:controller:token-cleaner"
  namespace: kube-system
  rules:
  - delete get list watch on secrets in core
  - create patch update on events in core events.k8s.io
- name: "system::leader-locking-kube-controller-manager"
  namespace: kube-system
  rules:
  - create get list update watch on leases in coordination.k8s.io
  - create get list update watch on leasecandidates in coordination.k8s.io
- name: "system::leader-locking-kube-scheduler"
  namespace: kube-system
  rules:
  - create get list update watch on leases in coordination.k8s.io
  - create get list update watch on leasecandidates in coordination.k8s.io
- name: "system:controller:bootstrap-signer"
  namespace: kube-public
  rules:
  - get list watch on configmaps in core
  - update on configmaps named cluster-info in core
  - create patch update on events in core events.k8s.io
roleBindings:
- name: "system::extension-apiserver-authentication-reader"
  namespace: kube-system
  role: extension-apiserver-authentication-reader
  subjects: [{kind: User, name: "system:kube-controller-manager"}, {kind: User, name: "system:kube-scheduler"}]
- name: "system::leader-locking-kube-controller-manager"
  namespace: kube-system
  subjects: [{kind: User, name: "system:kube-controller-manager"}, {kind: ServiceAccount, name: kube-controller-manager, namespace: kube-system}, {kind: ServiceAccount, name: leader-election-controller, namespace: kube-system}]
- name: "system::leader-locking-kube-scheduler"
  namespace: kube-system
  subjects: [{kind: User, name: "system:kube-scheduler"}, {kind: ServiceAccount, name: kube-scheduler, namespace: kube-system}]
- name: "system:controller:bootstrap-signer"
  namespace: kube-system
  subjects: [{kind: ServiceAccount, name: bootstrap-signer, namespace: kube-system}]
- name: "system:controller:cloud-provider"
  namespace: kube-system
  subjects: [{kind: ServiceAccount, name: cloud-provider, namespace: kube-system}]
- name: "system:controller:token-cleaner"
  namespace: kube-system
  subjects: [{kind: ServiceAccount, name: token-cleaner, namespace: kube-system}]
- name: "system:controller:bootstrap-signer"
  namespace: kube-public
  subjects: [{kind: ServiceAccount, name: bootstrap-signer, namespace: kube-system}]
# What podlab's own disks bring along, as the manifests of a CSI driver would; without the label of the policy.
driver:
- name: podlab-disk
  rules:
  - get list watch on nodes pods in core
  - update on persistentvolumes persistentvolumeclaims/status in core
  - get list watch on csinodes storageclasses in storage.k8s.io
  - get list watch patch on volumeattachments volumeattachments/status in storage.k8s.io
  - list watch on customresourcedefinitions in apiextensions.k8s.io
  - get list watch on * in snapshot.storage.k8s.io
  - patch on volumesnapshotcontents volumesnapshotcontents/status in snapshot.storage.k8s.io
driverBindings:
- name: podlab-disk
  subjects: [{kind: ServiceAccount, name: podlab-disk, namespace: kube-system}]
- name: podlab-disk-provisioner
  role: "system:persistent-volume-provisioner"
  subjects: [{kind: ServiceAccount, name: podlab-disk, namespace: kube-system}]
