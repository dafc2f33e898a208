#!/bin/bash
kubectl rollout status deployment shop --timeout=30s > /dev/null
[ "$(./count.sh)" = 2 ] || { echo "shop does not have two Pods"; exit 1; }
