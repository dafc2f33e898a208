kubectl get namespace shop > /dev/null 2>&1 || true
kubectl -n shop create configmap a > /dev/null 2>&1 || true
kubectl run till --image=acme/till:1 > /dev/null
