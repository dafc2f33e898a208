# podlab's Gateway controller under the names of NGINX Gateway Fabric, for guides that install that. It is Traefik:
# one proxy and one Service serve all Gateways, on the ports 80 and 443. It needs the kinds of the add-on gateway-api.
apiVersion: v1
kind: Namespace
metadata: {name: nginx-gateway}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: nginx-gateway, namespace: nginx-gateway}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: nginx-gateway}
rules:
- {apiGroups: [""], resources: [namespaces, services, secrets], verbs: [get, list, watch]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
- {apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [get, list, watch]}
- {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses, gateways, httproutes, referencegrants], verbs: [get, list, watch]}
- {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses/status, gateways/status, httproutes/status], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: nginx-gateway}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: nginx-gateway}
subjects:
- {kind: ServiceAccount, name: nginx-gateway, namespace: nginx-gateway}
---
apiVersion: v1
kind: Service
metadata: {name: nginx-gateway, namespace: nginx-gateway}
spec:
  type: LoadBalancer
  selector: {app.kubernetes.io/name: nginx-gateway-fabric}
  ports:
  - {name: http, port: 80}
  - {name: https, port: 443}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: nginx-gateway, namespace: nginx-gateway}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: nginx-gateway-fabric}}
  template:
    metadata: {labels: {app.kubernetes.io/name: nginx-gateway-fabric}}
    spec:
      serviceAccountName: nginx-gateway
      containers:
      - name: nginx-gateway
        image: traefik:v3.7
        args:
        - --gateway-ctlr-name=gateway.nginx.org/nginx-gateway-controller
        - --entryPoints.web.address=:80
        - --entryPoints.websecure.address=:443
        - --providers.kubernetesgateway.statusaddress.service.namespace=nginx-gateway
        - --providers.kubernetesgateway.statusaddress.service.name=nginx-gateway
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: nginx}
spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}
