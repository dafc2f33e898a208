# A good and a bad value of each format that a schema can ask of a string.
formats='bsonobjectid uri email hostname ipv4 ipv6 cidr mac uuid uuid4 isbn isbn10 isbn13 creditcard ssn hexcolor rgbcolor
  byte password date duration date-time k8s-short-name k8s-long-name'
properties=$(for format in $formats; do printf '%s: {type: string, format: %s}, ' $format $format; done)
kubectl apply -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - name: v1
    served: true
    storage: true
    schema: {openAPIV3Schema: {type: object, properties: {$properties odd: {type: string, format: colour}}}}
END
kubectl wait --for=condition=Established crd/widgets.example.com

try() {
  format=$1
  shift
  for value in "$@"; do
    echo "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Widget\",\"metadata\":{\"name\":\"w\"},\"$format\":\"$value\"}" |
      kubectl create --dry-run=server -f - >/dev/null 2>&1 && verdict=valid || verdict=invalid
    echo "$format '$value': $verdict"
  done
}

try bsonobjectid 507f1f77bcf86cd799439011 507f
try uri https://example.com/a /a example.com
try email a@example.com a
try hostname example.com a_b
try ipv4 10.0.0.1 10.0.0
try ipv6 ::1 10.0.0.1
try cidr 10.0.0.0/8 10.0.0.0
try mac 00:11:22:33:44:55 00:11
try uuid 123e4567-e89b-12d3-a456-426614174000 123e4567e89b12d3a456426614174000 123
try uuid4 123e4567-e89b-42d3-a456-426614174000 123e4567-e89b-12d3-a456-426614174000
try isbn 0321751043 978-0321751041 0321751044
try isbn10 0-321-75104-3 080442957X 9780321751041
try isbn13 '978 0321751041' 9780321751042
try creditcard '4111 1111 1111 1111' 4111111111111112 1234567812345670
try ssn 111-22-3333 '111 22 3333' 111223333 11-22-3333
try hexcolor '#fff' A0B1C2 '#ffff'
try rgbcolor 'rgb(0, 128, 255)' 'rgb(0,0,256)' 'rgb(01,0,0)'
try byte YQ== YQ ''
try password anything
try date 2026-01-05 2026-02-30 20260105 2026-01-05T08:00:00Z
try duration 1h30m '3 days' 1w '5 fortnights' soon 5 ''
try date-time 2026-01-05T08:00:00Z 2026-01-05t08:00:00.5+01:00 2026-01-05 '2026-01-05 08:00:00Z' 2026-01-05T08:00Z
try k8s-short-name a-1 a.b
try k8s-long-name a.b A
try odd anything
