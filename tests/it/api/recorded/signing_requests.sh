# Requests for a certificate that are damaged in the ways of copying and pasting.
cd "$(mktemp -d)"
submit() {
  printf '%s: ' "$1"
  echo '{"apiVersion":"certificates.k8s.io/v1","kind":"CertificateSigningRequest","metadata":{"name":"jane"},
    "spec":{"signerName":"example.com/a","usages":["client auth"],"request":"'$(base64 -w0)'"}}' |
    kubectl create --dry-run=server -f - 2>&1 | sed -E 's/Invalid value: "[^"]*"/Invalid value: .../'
}

openssl genrsa -out rsa.key 2048 2>/dev/null
openssl ecparam -name prime256v1 -genkey -noout -out ec.key
for kind in rsa ec; do
  openssl req -new -key $kind.key -subj /CN=jane -out $kind.csr
  submit "$kind whole" < $kind.csr
  submit "$kind key" < $kind.key
  sed 3d $kind.csr | submit "$kind without a line"
  # "jane" becomes "june", wherever base64 has cut it.
  sed '2 { s/amFu/anVu/; s/phbm/p1bm/; s/qYW5l/qdW5l/; }' $kind.csr | submit "$kind renamed"
done
sed '/^[^-]/d' rsa.csr | submit empty
sed '$d' rsa.csr | submit "without an end"
