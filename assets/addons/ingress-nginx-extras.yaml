# More objects of ingress-nginx's manifest. They are here for their names: no webhook checks an Ingress.
apiVersion: v1
kind: ConfigMap
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
---
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller-admission, namespace: ingress-nginx}
spec:
  selector: {app.kubernetes.io/component: controller, app.kubernetes.io/name: ingress-nginx}
  ports: [{name: https-webhook, port: 443, targetPort: 8443}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: ingress-nginx-admission}
