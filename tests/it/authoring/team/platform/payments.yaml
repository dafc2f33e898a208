apiVersion: v1
kind: Secret
metadata: {name: payments-v2, namespace: shop}
stringData: {token: not-a-real-one}
