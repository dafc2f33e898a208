# What a driver may report about the devices of a claim.
kubectl create -f - 2>/dev/null <<'END'
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: gpu}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: gpu}}]}}
END

status() {
  kubectl patch resourceclaim gpu --subresource status --type merge -p "{\"status\":$1}" 2>&1 | grep -v ^Warning
}
report() { status "{\"devices\":[{$device,$1}]}"; }

device='"driver":"gpu.example.com","pool":"p","device":"d"'
status "{\"devices\":[{$device}]}"
status "{\"allocation\":{\"devices\":{\"results\":[{\"request\":\"one\",$device,\"shareID\":\"x\"}]}}}"
status "{\"allocation\":{\"devices\":{\"results\":[{\"request\":\"one\",$device}]}}}"
status "{\"devices\":[{$device},{$device}]}"
status '{"devices":[{"driver":"","pool":"p","device":"D"}]}'

for share in 12345678-1234-1234-1234-123456789abc 12345678-1234-1234-1234-123456789ABC 12345678-1234-1234-1234-123456789xyz; do
  report "\"shareID\":\"$share\""
done
report '"data":[1]'
report '"conditions":[{"type":"Ready","status":"Yes","reason":"Fine","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]'
report "\"networkData\":{\"interfaceName\":\"$(printf 'e%.0s' $(seq 257))\"}"
report "\"networkData\":{\"hardwareAddress\":\"$(printf 'e%.0s' $(seq 129))\"}"
for ips in '"10.0.0.1"' '"010.0.0.1/8"' '"::ffff:10.0.0.1/120"' '"2001:DB8::1/64"' '"10.0.0.1/8","10.0.0.1/8"' '"10.0.0.1/8"'; do
  report "\"networkData\":{\"ips\":[$ips]}"
done

# The report goes with the allocation.
status '{"allocation":null}'
kubectl get resourceclaim gpu -o 'jsonpath={.status}{"\n"}'
