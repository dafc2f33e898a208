kubectl get configmap count -o yaml | grep -q "pods: .2"
