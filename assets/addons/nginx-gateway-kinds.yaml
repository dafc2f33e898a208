# One of NGINX Gateway Fabric's own kinds, so that its guides have something to apply. Nothing reads it.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: nginxproxies.gateway.nginx.org}
spec:
  group: gateway.nginx.org
  names: {kind: NginxProxy, plural: nginxproxies}
  scope: Namespaced
  versions:
  - {name: v1alpha2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
