---
{apiVersion: v1, kind: Service, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Endpoints, subsets: [{addresses: [{ip: 10.1.1.1}], ports: [{port: 80}]}]}
---
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, endpoints: [{addresses: [10.1.1.1]}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
spec: {rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: a, port: {number: 80}}}}]}}]}
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/a}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {}}}
---
{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, spec: {cidrs: [10.200.0.0/24]}}
---
{apiVersion: networking.k8s.io/v1, kind: IPAddress, metadata: {name: 10.200.0.1}, spec: {parentRef: {resource: services, name: a}}}
---
apiVersion: v1
kind: Service
spec: {type: LoadBalancer, ports: [{port: 80}]}
sweep:
  under: [/spec/load, /spec/externalTrafficPolicy, /spec/healthCheckNodePort]
  create:
  - {/spec/clusterIP: None}
  - {/spec/loadBalancerSourceRanges: [" 10.0.0.0/8 ", 10.0.0.1/8, 010.0.0.0/8, "::ffff:10.0.0.0/104"]}
  - {/spec/externalIPs: [01.2.3.4, "::ffff:1.2.3.4", 127.0.0.1]}
  - {/metadata/annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: "10.0.0.0/8, a"}}
  - {/metadata/annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: ""}, /spec/type: NodePort}
  - {/metadata/annotations: {service.kubernetes.io/topology-mode: Auto, service.kubernetes.io/topology-aware-hints: "off"}}
---
apiVersion: v1
kind: Service
spec: {type: ExternalName, externalName: example.com.}
sweep: {under: [/spec/clusterIP, /spec/externalName, /spec/ipFamil], create: [{/spec/externalName: example.com..}]}
---
apiVersion: v1
kind: Service
metadata: {name: stored}
spec: {clusterIP: 10.96.0.77, ports: [{port: 80}]}
sweep:
  under: []
  create:
  - {/spec/clusterIPs: [10.96.0.78]}
  - {/spec/clusterIPs: [10.96.0.77, 10.96.0.78]}
  - {/spec/clusterIPs: [10.96.0.77, "fd00::1"], /spec/ipFamilyPolicy: SingleStack}
  - {/spec/ipFamilies: [IPv4, IPv6], /spec/ipFamilyPolicy: SingleStack}
  - {/spec/clusterIP: None, /spec/clusterIPs: [None, 10.96.0.77]}
  - {/spec/clusterIP: 10.96.0.077}
  update:
  - {/spec/clusterIP: 10.96.0.78}
  - {/spec/clusterIPs: [10.96.0.78]}
  - {/spec/clusterIP: None}
  - {/spec/type: ExternalName, /spec/externalName: a}
---
apiVersion: v1
kind: Endpoints
subsets: [{addresses: [{ip: 10.1.1.1}]}]
sweep: {under: [], create: [{/subsets/0/addresses: [{ip: 10.01.1.1}, {ip: "::ffff:10.1.1.1"}, {ip: 169.254.1.1}]}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
addressType: FQDN
endpoints: [{addresses: [example.com.]}]
sweep:
  under: [/endpoints/0/addresses]
  create:
  - {/addressType: IPv6, /endpoints/0/addresses: ["fd00:0::1", 10.1.1.1, "::1"]}
  - {/addressType: IPv4, /endpoints/0/addresses: ["fd00::1", 10.01.1.1]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: stored}
spec: {ingressClassName: a, defaultBackend: {service: {name: 1a, port: {number: 80}}}}
sweep:
  under: []
  create: [{/metadata/annotations: {kubernetes.io/ingress.class: b}}, {/spec/defaultBackend: {resource: {kind: a/b, name: ..}}}]
  update: [{/metadata/annotations: {kubernetes.io/ingress.class: b}}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
spec: {controller: example.com/a, parameters: {kind: A, name: a, scope: Namespace, namespace: a}}
sweep: {under: [/spec/parameters/namespace], create: [{/spec/controller: A/b c}, {/spec/controller: a/}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
spec: {egress: [{ports: [{port: 80}], to: [{ipBlock: {cidr: 10.0.0.0/16}}]}]}
sweep:
  under: [/spec/egress/0/ports/0/endPort]
  create:
  - {/spec/egress/0/to/0/ipBlock/cidr: 10.0.0.1/16}
  - {/spec/egress/0/to/0/ipBlock/except: [10.0.1.0/24, 10.0.1.1/24, 10.0.0.0/16, 10.1.0.0/24]}
  - {/spec/policyTypes: [Egress, Egress, a]}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: stored}
spec: {cidrs: [10.201.0.0/24]}
sweep:
  under: []
  create: [{/spec/cidrs: [10.0.0.0/24, 10.1.0.0/24]}, {/spec/cidrs: [a, b, c]}, {/spec/cidrs: [10.0.0.1/24, "fd00:0::/64"]}]
  update: [{/spec/cidrs: [10.202.0.0/24]}, {/spec/cidrs: [10.201.0.0/24, "fd00::/112"]}]
