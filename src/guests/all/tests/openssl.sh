# Run it in an empty folder; see openssl.rs.
cat > bad.csr <<'EOF'
-----BEGIN CERTIFICATE REQUEST-----
MIICwzCCAasCAQAwPDELMAkGA1UEBhMCREUxDDAKBgNVBAoMA3VubzEMMAoGA1UE
CgwDdHdvMREwDwYDVQQDDAgxMC4wLjAuMTCCASIwDQYJKoZIhvcNAQEBBQADggEP
ADCCAQoCggEBAMEN/Uzv+E5zixtMBJdKp5SoTYXMpabqowspr5fbUVAGua0rFKrC
twO5RZKvvKslBCGiN33tJi73+SrMPFgO/Bw3JWv1hDIOauqn1HO49ZQRD4IIWxhk
SBeKsdbopU8CGer6WOGzo/cP/p3njA9FpzK8NcgiR6MZ+h6dFM6vFu3lWW5VZcwK
k/TtJVze44hxBuDKe3VLYrjhZXyWoUHedDnBvXCVrzKauya1vzLHSFQXPSzHfbud
gYpwfM6q9x30bEHYPqzPGSmVyh0dSY5BDTdcrStBWHHhqPPhZeCdPR8oiEupTLPk
djIek4vHbRnAfWtgdrenm65nz5XFIauazd8CAwEAAaBCMEAGCSqGSIb3DQEJDjEz
MDEwLwYDVR0RBCgwJoIKa3ViZXJuZXRlc4ISa3ViZXJuZXRlcy5kZWZhdWx0hwQK
AAABMA0GCSqGSIb3DQEBCwUAA4IBAQA87BviIwU0Cjfh1Dig4vXGJBR95tWdHSru
OvFnps2Kru3ioqtHxfXfCtWujf4lxRCb1Vz19DoorYjq3njkZffZUA8goSQyqgf0
ZNFsT+IrBVpfG0vM2NE+VBZ+WuI8AsNgc7kJZUx3nl2K04OzxAXR2mqma7n2aT4z
70pJeoSlq1hjzmslF+lTECaL7+hJwcwFx9stp/0aVaIhaM5vwt5uULt9UJpONcGg
ZdSIBERStHcx7V0nut0oYZ8Lei+tzMy9pVW5gqKw3vHizvTmTq2RWz3sjWtbwxsB
b5R7Yl0Xzuahkvd94dlkjFjxSCZDKaj7U6W9vdAytHdE96la+zkp
-----END CERTIFICATE REQUEST-----
EOF
cat > csr.conf <<'EOF'
[ req ]
default_bits = 2048
prompt = no
default_md = sha256
req_extensions = req_ext
distinguished_name = dn
[ dn ]
C = DE
0.O = one # comment
1.O = "two"
CN = 10.0.0.1
[ req_ext ]
subjectAltName = @alt_names
[ alt_names ]
DNS.1 = kubernetes
DNS.2 = kubernetes.default
IP.1 = 10.0.0.1
[ v3_ext ]
authorityKeyIdentifier=keyid,issuer:always
basicConstraints=CA:FALSE
keyUsage=keyEncipherment,dataEncipherment
extendedKeyUsage=serverAuth,clientAuth
subjectAltName=@alt_names
EOF
cat > deep.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIICHDCCAQQCFHBfuoqA985WAcathXckVuTnkdXDMA0GCSqGSIb3DQEBCwUAMA4x
DDAKBgNVBAMMA21pZDAeFw0yNjEyMjYxNDI1MTdaFw0zNjEyMjMxNDI1MTdaMFIx
CzAJBgNVBAYTAlVTMRMwEQYDVQQIDApTb21lLVN0YXRlMQwwCgYDVQQKDANkZXYx
CjAIBgNVBAMMAXUxFDASBgkqhkiG9w0BCQEWBXVAeC55MFkwEwYHKoZIzj0CAQYI
KoZIzj0DAQcDQgAE3CKhLl8w6Z+45wfv3dWJ+/1lsd7l6+k+VS/G4dceWOOCufk4
n3XBQHp2ek16Av86/7H6I03WIK0f8CSE+Z4+eDANBgkqhkiG9w0BAQsFAAOCAQEA
PoQByrl6yyP8Fm73v5BEcrTbAMB6vegyuxs4oMXOf8V3ReJHlc9HGo+ZNMTIRt5v
Q8wFNQRsiIvMN4KbEr2Xulu18cwCgs+i3OEeGgryApsDXnWw4EmoqmqYgU7Do0vL
2RUizTF7SuHg82gYrZAfS9RqSYPoddYaCga5QP4hwsoD5292Jy1YGdaCKRHyuzJs
Ts6Ey6KuhOyF9en2aF8XhI8fTyXWdZ+J6o8n8kvUygw71jbWpV7MfHNCBvY1wcnf
bNk3S6ZN2avo2ACivCCg9GeRqMlO2v9A5VqFn2x8Pvozme87pl6tIdzhrxYpTOMQ
urtNkjM4VN9V72v02OM4Ag==
-----END CERTIFICATE-----
EOF
cat > e.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIBhjCCAS2gAwIBAgIUaOMxz03XDfAJwXRwc5yGqINScgEwCgYIKoZIzj0EAwIw
GTEKMAgGA1UECgwBeDELMAkGA1UEAwwCZWMwHhcNMjYxMjI2MTQyNTE3WhcNMzYx
MjIzMTQyNTE3WjAZMQowCAYDVQQKDAF4MQswCQYDVQQDDAJlYzBZMBMGByqGSM49
AgEGCCqGSM49AwEHA0IABNwioS5fMOmfuOcH793Vifv9ZbHe5evpPlUvxuHXHljj
grn5OJ91wUB6dnpNegL/Ov+x+iNN1iCtH/AkhPmePnijUzBRMB0GA1UdDgQWBBSS
2Apiijp8+isWFCitZm9ihgot1DAfBgNVHSMEGDAWgBSS2Apiijp8+isWFCitZm9i
hgot1DAPBgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIGQaFadSA/kX
0hG/zI3BXyTVcG0unLoeyAN12wKF/8N0AiBxGIfh6l31470veDV1CBDiGx2w3oa1
JnRvI+M710tbhA==
-----END CERTIFICATE-----
EOF
cat > e.csr <<'EOF'
-----BEGIN CERTIFICATE REQUEST-----
MIIBNTCB3AIBADBSMQswCQYDVQQGEwJVUzETMBEGA1UECAwKU29tZS1TdGF0ZTEM
MAoGA1UECgwDZGV2MQowCAYDVQQDDAF1MRQwEgYJKoZIhvcNAQkBFgV1QHgueTBZ
MBMGByqGSM49AgEGCCqGSM49AwEHA0IABNwioS5fMOmfuOcH793Vifv9ZbHe5evp
PlUvxuHXHljjgrn5OJ91wUB6dnpNegL/Ov+x+iNN1iCtH/AkhPmePnigKDARBgkq
hkiG9w0BCQIxBAwCY28wEwYJKoZIhvcNAQkHMQYMBGFiY2QwCgYIKoZIzj0EAwID
SAAwRQIgUCqwvwlwZ7rO16u0eWYHbjnY4ivETd0UeNTWWTiJNJ0CIQDg3pMcyNcd
KxCCYChL9dAfuOyAB2K2JrE3jihZx2NxvQ==
-----END CERTIFICATE REQUEST-----
EOF
cat > e.key <<'EOF'
-----BEGIN EC PARAMETERS-----
BggqhkjOPQMBBw==
-----END EC PARAMETERS-----
-----BEGIN EC PRIVATE KEY-----
MHcCAQEEIHlGzndgDgCl4q+RIG4cYIQVNRH2yHVhh6B1uc9ZRmS4oAoGCCqGSM49
AwEHoUQDQgAE3CKhLl8w6Z+45wfv3dWJ+/1lsd7l6+k+VS/G4dceWOOCufk4n3XB
QHp2ek16Av86/7H6I03WIK0f8CSE+Z4+eA==
-----END EC PRIVATE KEY-----
EOF
cat > leaf.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIC+zCCAeOgAwIBAgIUA8aDsd0a5IjzJ0wQAVDyOxGgjdswDQYJKoZIhvcNAQEL
BQAwDzENMAsGA1UEAwwEcm9vdDAeFw0yNjEyMjYxNDI1MTdaFw0zNjEyMjMxNDI1
MTdaMFIxCzAJBgNVBAYTAlVTMRMwEQYDVQQIDApTb21lLVN0YXRlMQwwCgYDVQQK
DANkZXYxCjAIBgNVBAMMAXUxFDASBgkqhkiG9w0BCQEWBXVAeC55MFkwEwYHKoZI
zj0CAQYIKoZIzj0DAQcDQgAE3CKhLl8w6Z+45wfv3dWJ+/1lsd7l6+k+VS/G4dce
WOOCufk4n3XBQHp2ek16Av86/7H6I03WIK0f8CSE+Z4+eKOB1jCB0zBKBgNVHSME
QzBBgBSTLqfv5Y3e46ujojm37D/LN/dBYaETpBEwDzENMAsGA1UEAwwEcm9vdIIU
bxpsHkTV6pVNjYHwJJkYmNJ3ho0wCQYDVR0TBAIwADALBgNVHQ8EBAMCBDAwHQYD
VR0lBBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMCMC8GA1UdEQQoMCaCCmt1YmVybmV0
ZXOCEmt1YmVybmV0ZXMuZGVmYXVsdIcECgAAATAdBgNVHQ4EFgQUktgKYoo6fPor
FhQorWZvYoYKLdQwDQYJKoZIhvcNAQELBQADggEBAGROxr1rVEVC36sy07fpYo+C
51o26bj57Ldo67CKtkTT2vQ9Od+vBzMUynqKuWceKpecxcudaxrPULOHWOq7E0cw
vJkxHv+MjK2vp0zf1bTt5Ee8pDsuY0b9HE3X4XibFIbvh5tgalAxmPQd49A2cr4e
iEkpSGxIgNYxT0tz9VeJ0W+N2j7ER/L9zbJJqt5y9FQo6WhX7+9hYkb9FJJHw04G
mFymvDl5jnsqTz/fU36MAhTalDNX49rQzrnxkHF1L0GlNZ+wtWueBFPZWiKT7ZtI
hLeKbdGnprYQrMKhE0gHWAkqaieaurSTZrGVrnNPuW1gOdMHBqlSPTiclQBWC8c=
-----END CERTIFICATE-----
EOF
cat > mid.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIC/jCCAeagAwIBAgIUbnT6kjlMbov+sca8bdkThiM+DEUwDQYJKoZIhvcNAQEL
BQAwDzENMAsGA1UEAwwEcm9vdDAeFw0yNjEyMjYxNDI1MTdaFw0zNjEyMjMxNDI1
MTdaMA4xDDAKBgNVBAMMA21pZDCCASIwDQYJKoZIhvcNAQEBBQADggEPADCCAQoC
ggEBAKF23k4/rJZGWlZkpOBLi9CZ2WO7IbSb4Vod8ye5gknfiaWeTa1x+URRl49n
45gVQiCpCzskMoKouG2FOAdxw23FgIIAqxZOuNLKcpA+aG3fgPB15dSxlRvFFQRv
mSRrOJlFzpnNwrbNSTj5dtbH3naZaYAWotsfDO1WP7KUHMhXC5gxLyInRwVRXp2L
X+wiuD/bDctXMBCkwzjRROHC3BupZDE9Iw4NaxroSdczzpV10NzQu1fUH+K2aTgB
FCgY+2uzJEyWIzJo5zdiLIH0sh7FljgaN6MV0JJjg2SccKUNElz5nBDZdlIWKOzs
b+Bx3ekvP9d8N8HPw7APL/m/LTUCAwEAAaNTMFEwHQYDVR0OBBYEFGZnhWxA7ywZ
/I2FTi02X2BMhF/6MB8GA1UdIwQYMBaAFJMup+/ljd7jq6OiObfsP8s390FhMA8G
A1UdEwEB/wQFMAMBAf8wDQYJKoZIhvcNAQELBQADggEBACQzoC8Jgy4WXIz5n5pb
g0dGDtwz9Qfiiiydk3aJIp0XSI8e2s/u72B7ZKgO457V1O7WyPezB46BjB23ZHol
cCDiOrz5VcOOOjAAk/k2tdVTZHSaadoJxBedwJtjgNPYuvW8qxHI7ddZ/HQRI8yz
zoJmav3fVaKBl2L3MNOIy/BHvQmMxWQ9J41cqOKQU/4Zc1vHtQw+h2K+4rJBTsiS
BtZ77QykJh2kTv0UPAiocIuJ6UtY9yAXzI4LSoklrZbhvkoS0Je5V1ruVCfAB+oY
9qArM3ObCsWJedV0+bc9dzgwPhBHGJJ89I4RAbFjnPDMG3BNghFXIXmvE9Hqr4A0
db8=
-----END CERTIFICATE-----
EOF
cat > odd.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIDUzCCAjugAwIBAgIJAPAAAAAAAAABMA0GCSqGSIb3DQEBCwUAMDExDDAKBgNV
BAMMA8OpOzEUMAgGA1UECgwBYTAIBgNVBAsMAWIxCzAJBgNVBAcMAiN4MB4XDTI2
MTIyNjE0MjUxN1oXDTI3MDEyNTE0MjUxN1owMTEMMAoGA1UEAwwDw6k7MRQwCAYD
VQQKDAFhMAgGA1UECwwBYjELMAkGA1UEBwwCI3gwggEiMA0GCSqGSIb3DQEBAQUA
A4IBDwAwggEKAoIBAQDBDf1M7/hOc4sbTASXSqeUqE2FzKWm6qMLKa+X21FQBrmt
KxSqwrcDuUWSr7yrJQQhojd97SYu9/kqzDxYDvwcNyVr9YQyDmrqp9RzuPWUEQ+C
CFsYZEgXirHW6KVPAhnq+ljhs6P3D/6d54wPRacyvDXIIkejGfoenRTOrxbt5Vlu
VWXMCpP07SVc3uOIcQbgynt1S2K44WV8lqFB3nQ5wb1wla8ymrsmtb8yx0hUFz0s
x327nYGKcHzOqvcd9GxB2D6szxkplcodHUmOQQ03XK0rQVhx4ajz4WXgnT0fKIhL
qUyz5HYyHpOLx20ZwH1rYHa3p5uuZ8+VxSGrms3fAgMBAAGjbjBsMB0GA1UdDgQW
BBSTLqfv5Y3e46ujojm37D/LN/dBYTAfBgNVHSMEGDAWgBSTLqfv5Y3e46ujojm3
7D/LN/dBYTAPBgNVHRMBAf8EBTADAQH/MAsGAyoDBAQEDAJoaTAMBgNVHQ8EBQMD
BwSAMA0GCSqGSIb3DQEBCwUAA4IBAQBAGDfx5Fz4aeAstcGbRuiHWc3sOrqjKs40
u2Js5Tg1IcDuK0kmOxjTwIA1MxHGdInyeEZCB4wd4mIy/f+1zbrUnS4TC7IEWrN9
0g4R7FR1dX9EEBPSWYrZqCRPvU9LkfVcaaWN3vuIfIczblBKv8wHuKS9fDxDjXn6
WdfcT3Ua8nRDbBvl3rXePwowNwFsWXptn7InuQzl9gvqxTRE8rA0cLedKntLRPBh
F3Ss17FgtO4mjHUGK5FkFYj/4yYCgWP+etk2k1flfKQNOBTLlVTmY8Xv0gu8/9ld
ubiHuw6nutOI5H+x/pcddKjoavZj4rCx0FT1ol5KEOh/YV38zoK9
-----END CERTIFICATE-----
EOF
cat > plain.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIICHTCCAQUCFCQmaH+1rozyf7Bik/orNKsl6gUNMA0GCSqGSIb3DQEBCwUAMA8x
DTALBgNVBAMMBHJvb3QwHhcNMjYxMjI2MTQyNTE3WhcNMzYxMjIzMTQyNTE3WjBS
MQswCQYDVQQGEwJVUzETMBEGA1UECAwKU29tZS1TdGF0ZTEMMAoGA1UECgwDZGV2
MQowCAYDVQQDDAF1MRQwEgYJKoZIhvcNAQkBFgV1QHgueTBZMBMGByqGSM49AgEG
CCqGSM49AwEHA0IABNwioS5fMOmfuOcH793Vifv9ZbHe5evpPlUvxuHXHljjgrn5
OJ91wUB6dnpNegL/Ov+x+iNN1iCtH/AkhPmePngwDQYJKoZIhvcNAQELBQADggEB
AIFR396tohBnnHEgmaIY5AW3W4NHQpTdPKYMkPUHebuBLLbwvwshkovmVFn+VRJm
qJ41bYx4qztpwZPNnEH5zY/Lv8lgU4zyCa/7CLB7YbAuViEhuhKsDMS5p8IfUiAN
qN02otnWKjV5AKaBlZARIAJoXeQdTMl9axp9OoHRA1ZCIzMK8rXBFFipmKxQ2S90
Njdcu2x4plEyL8RuD1DLPb2sOsA+t+wiotC/0qItpgfjK/n0gelLeLZPA9j6pC1D
Gb5cKBPVhYx93dOcpEeGtZKqbcun3cuH/IkKQiiPTTb2TwQxX+5iyndS2O6rqZ5G
z/elLggW32wdpwlmi//sQ0g=
-----END CERTIFICATE-----
EOF
cat > r.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIC/zCCAeegAwIBAgIUbxpsHkTV6pVNjYHwJJkYmNJ3ho0wDQYJKoZIhvcNAQEL
BQAwDzENMAsGA1UEAwwEcm9vdDAeFw0yNjEyMjYxNDI1MTdaFw0zNjEyMjMxNDI1
MTdaMA8xDTALBgNVBAMMBHJvb3QwggEiMA0GCSqGSIb3DQEBAQUAA4IBDwAwggEK
AoIBAQDBDf1M7/hOc4sbTASXSqeUqE2FzKWm6qMLKa+X21FQBrmtKxSqwrcDuUWS
r7yrJQQhojd97SYu9/kqzDxYDvwcNyVr9YQyDmrqp9RzuPWUEQ+CCFsYZEgXirHW
6KVPAhnq+ljhs6P3D/6d54wPRacyvDXIIkejGfoenRTOrxbt5VluVWXMCpP07SVc
3uOIcQbgynt1S2K44WV8lqFB3nQ5wb1wla8ymrsmtb8yx0hUFz0sx327nYGKcHzO
qvcd9GxB2D6szxkplcodHUmOQQ03XK0rQVhx4ajz4WXgnT0fKIhLqUyz5HYyHpOL
x20ZwH1rYHa3p5uuZ8+VxSGrms3fAgMBAAGjUzBRMB0GA1UdDgQWBBSTLqfv5Y3e
46ujojm37D/LN/dBYTAfBgNVHSMEGDAWgBSTLqfv5Y3e46ujojm37D/LN/dBYTAP
BgNVHRMBAf8EBTADAQH/MA0GCSqGSIb3DQEBCwUAA4IBAQBMwFZXVzeAMWu4IFXG
iXx8LR/hEdEHUJM2hR7aEFNcqpUbClWaoy4aL+CciW7xIh/l8zXrEUe7F9YIbo1y
zxYOvqwpLTENWfuyKeWbSGmq4BzEP7AxPZ85G0n0Y+WhwZoK5x86//vCIBJGZvQs
KAcPlwZcEtEH74cTErOXJzxSNOJxXgeZckIpIZaybZey14vMhxK2FfXGam5U37og
gfjoYcwJaEB4d2yqrVVf3Ae7Nmq32+igJlqfaDwYrRqFcykaWGXcH4hiCaI1qhUs
sXDa5sfD9inB8rHfZDJPIIA9/qN4d8L7YFD5nTVNI+NRRLEE/Jl+Ci0WMj7iWrNK
1i79
-----END CERTIFICATE-----
EOF
cat > r.csr <<'EOF'
-----BEGIN CERTIFICATE REQUEST-----
MIICwzCCAasCAQAwPDELMAkGA1UEBhMCREUxDDAKBgNVBAoMA29uZTEMMAoGA1UE
CgwDdHdvMREwDwYDVQQDDAgxMC4wLjAuMTCCASIwDQYJKoZIhvcNAQEBBQADggEP
ADCCAQoCggEBAMEN/Uzv+E5zixtMBJdKp5SoTYXMpabqowspr5fbUVAGua0rFKrC
twO5RZKvvKslBCGiN33tJi73+SrMPFgO/Bw3JWv1hDIOauqn1HO49ZQRD4IIWxhk
SBeKsdbopU8CGer6WOGzo/cP/p3njA9FpzK8NcgiR6MZ+h6dFM6vFu3lWW5VZcwK
k/TtJVze44hxBuDKe3VLYrjhZXyWoUHedDnBvXCVrzKauya1vzLHSFQXPSzHfbud
gYpwfM6q9x30bEHYPqzPGSmVyh0dSY5BDTdcrStBWHHhqPPhZeCdPR8oiEupTLPk
djIek4vHbRnAfWtgdrenm65nz5XFIauazd8CAwEAAaBCMEAGCSqGSIb3DQEJDjEz
MDEwLwYDVR0RBCgwJoIKa3ViZXJuZXRlc4ISa3ViZXJuZXRlcy5kZWZhdWx0hwQK
AAABMA0GCSqGSIb3DQEBCwUAA4IBAQA87BviIwU0Cjfh1Dig4vXGJBR95tWdHSru
OvFnps2Kru3ioqtHxfXfCtWujf4lxRCb1Vz19DoorYjq3njkZffZUA8goSQyqgf0
ZNFsT+IrBVpfG0vM2NE+VBZ+WuI8AsNgc7kJZUx3nl2K04OzxAXR2mqma7n2aT4z
70pJeoSlq1hjzmslF+lTECaL7+hJwcwFx9stp/0aVaIhaM5vwt5uULt9UJpONcGg
ZdSIBERStHcx7V0nut0oYZ8Lei+tzMy9pVW5gqKw3vHizvTmTq2RWz3sjWtbwxsB
b5R7Yl0Xzuahkvd94dlkjFjxSCZDKaj7U6W9vdAytHdE96la+zkp
-----END CERTIFICATE REQUEST-----
EOF
cat > r.key <<'EOF'
-----BEGIN PRIVATE KEY-----
MIIEvgIBADANBgkqhkiG9w0BAQEFAASCBKgwggSkAgEAAoIBAQDBDf1M7/hOc4sb
TASXSqeUqE2FzKWm6qMLKa+X21FQBrmtKxSqwrcDuUWSr7yrJQQhojd97SYu9/kq
zDxYDvwcNyVr9YQyDmrqp9RzuPWUEQ+CCFsYZEgXirHW6KVPAhnq+ljhs6P3D/6d
54wPRacyvDXIIkejGfoenRTOrxbt5VluVWXMCpP07SVc3uOIcQbgynt1S2K44WV8
lqFB3nQ5wb1wla8ymrsmtb8yx0hUFz0sx327nYGKcHzOqvcd9GxB2D6szxkplcod
HUmOQQ03XK0rQVhx4ajz4WXgnT0fKIhLqUyz5HYyHpOLx20ZwH1rYHa3p5uuZ8+V
xSGrms3fAgMBAAECggEADuiKqBdcAIrxsiDztc9BE7zPh8afAD3ca29DrSF1rQ1n
51SNWwaAZZw4IDTMCBdqs0I4sNPQgA4MQt7UxiQaGf+0NxsVo1vzq71cLbeZ115d
6TfF+SM9YfwG8cazhV9vKvM8S+m4fsrQaddIvKEvYT6hlJv5FkJaS2TsB24EAkjy
LifkN30GRCtKGrp5EnMfWv+BjN+ZAZ0HsnBSjO96jTS+Qr22BJzDmuYyJt6QQqwZ
WzPk+ZYfVb41oywRzXhHHXmul1YLz1wexaAtJjTW9qSRHm5PhvN3I1m1qUfBVdIt
fOwgEf+a660IjQKyxeg4mbsb/nKxowdDWJOLaRwEqQKBgQD/O7QUWiZNcOVK+TuU
9TR7pt1VhK6i1nyC//nCqTGZ98AbnbgrgSw17UepZqFb8er0W3GnYYx0UAc01lST
j0CUzewWQ2pMN6cWBP3vHeMkEadjVf/b15Uad5y526qsq7nKBv4P473owi3LA0U7
o24KQBwGUJDiieaCL+IhavatZQKBgQDBoncc+KHfXhC96P7sMgGf6JiYsXo1H/Od
Khxwqq5lYHE+tRLKV03VNoGbiQn+u6+/eEv29BYqHiiQ/hFyGRfdbyCb5Dozz2NK
VphO7+/8Sza9+LFT3snlf0+Y5kXxvkTyNjjE0v/pSBVk1Qci0ChW2FN54lMQdnRV
jMpeJt9r8wKBgQCURGOFGyV7ASVCG2yASL1XQ4T6I9yrHbwxAXBeo5j7309K+6E8
LIq5PQDPKJ594hfiIajxWhqUitTU3dk96w7SIpmOCVWbtwyqHvZAzPThRBwf+Zpr
ZF3qhSeXVENekVeZQ9yc8Gim6P5fG6RBU9wdukZNaMnxv7gXUqejUBbCfQKBgF5S
eZtPMerQs28O9D6yDUCL2OloapM+QTkprjjjq5gOZpuZMNIHvQ5DQtc05f2EB5RJ
URe2xqU1k6UtXeoqdwmSfFvzzLY4K7GmhQLOtiQ7ryrS3e5w9AArB+b/JMshWAx0
hSq7bZWBW4qGirdWlo/XSLJyoOvAB+M0dc9vOB4pAoGBAPnkNqM5VvRmxuZodNGs
AFogQBHuzcE79FRJsWVdXsb+m7vBpFf+XsbiYANoUQe0bWVtr1QulT3OhUuTyUPv
quNU0QSYiXKhWATxW5Qq3JN0lP0mDIn3I28BuMG6TJzzYLnXcSrvExC3HGyJqJA8
dnUulrCIoLQNb9ui2WCf/CiO
-----END PRIVATE KEY-----
EOF
cat > san.ext <<'EOF'
subjectAltName=DNS:shop.example
EOF
cat > twin.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIC/zCCAeegAwIBAgIUWtxSoGFn9ssY8KKAzbsPvXvDcOQwDQYJKoZIhvcNAQEL
BQAwDzENMAsGA1UEAwwEcm9vdDAeFw0yNjEyMjYxNDI1MTdaFw0zNjEyMjMxNDI1
MTdaMA8xDTALBgNVBAMMBHJvb3QwggEiMA0GCSqGSIb3DQEBAQUAA4IBDwAwggEK
AoIBAQChdt5OP6yWRlpWZKTgS4vQmdljuyG0m+FaHfMnuYJJ34mlnk2tcflEUZeP
Z+OYFUIgqQs7JDKCqLhthTgHccNtxYCCAKsWTrjSynKQPmht34DwdeXUsZUbxRUE
b5kkaziZRc6ZzcK2zUk4+XbWx952mWmAFqLbHwztVj+ylBzIVwuYMS8iJ0cFUV6d
i1/sIrg/2w3LVzAQpMM40UThwtwbqWQxPSMODWsa6EnXM86VddDc0LtX1B/itmk4
ARQoGPtrsyRMliMyaOc3YiyB9LIexZY4GjejFdCSY4NknHClDRJc+ZwQ2XZSFijs
7G/gcd3pLz/XfDfBz8OwDy/5vy01AgMBAAGjUzBRMB0GA1UdDgQWBBRmZ4VsQO8s
GfyNhU4tNl9gTIRf+jAfBgNVHSMEGDAWgBRmZ4VsQO8sGfyNhU4tNl9gTIRf+jAP
BgNVHRMBAf8EBTADAQH/MA0GCSqGSIb3DQEBCwUAA4IBAQAjH72cvrPq7mz8OWVR
AghReup/9Q7NP+jVQ+1VjRMniWrtGQ4I2xRRXy+wHmmn8Dq4TBPsAzqfC0bLp9cH
BuN8dEzsnnmDKFEftgSE5KYDgWglCwh4/qpFdqZBRybAL4CrDezgBxa91YXfVpOO
4zdRH9d+1wRak6U6DshlJDkgRIh/1iS6dPJ3UjrBTy20bkksdb5ON+hBZ15guDph
ncrjcJpa7jyZfef1xZ+kNuNVHX4Aip1+xHrAuFDv5veac0kWfI38PHjqH6OIwP2f
D1J+RuYntupPVRUF2kpNm0VYXFFCLWj2CcXrzcl5OnRrXW2nlx86kKlF0JAGuPSb
T64l
-----END CERTIFICATE-----
EOF
cat > under.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIICVDCCAfoCFEtilMi9G2usdynVV7dy8i+tPcVAMAoGCCqGSM49BAMCMFIxCzAJ
BgNVBAYTAlVTMRMwEQYDVQQIDApTb21lLVN0YXRlMQwwCgYDVQQKDANkZXYxCjAI
BgNVBAMMAXUxFDASBgkqhkiG9w0BCQEWBXVAeC55MB4XDTI2MTIyNjE0MjUxN1oX
DTM2MTIyMzE0MjUxN1owPDELMAkGA1UEBhMCREUxDDAKBgNVBAoMA29uZTEMMAoG
A1UECgwDdHdvMREwDwYDVQQDDAgxMC4wLjAuMTCCASIwDQYJKoZIhvcNAQEBBQAD
ggEPADCCAQoCggEBAMEN/Uzv+E5zixtMBJdKp5SoTYXMpabqowspr5fbUVAGua0r
FKrCtwO5RZKvvKslBCGiN33tJi73+SrMPFgO/Bw3JWv1hDIOauqn1HO49ZQRD4II
WxhkSBeKsdbopU8CGer6WOGzo/cP/p3njA9FpzK8NcgiR6MZ+h6dFM6vFu3lWW5V
ZcwKk/TtJVze44hxBuDKe3VLYrjhZXyWoUHedDnBvXCVrzKauya1vzLHSFQXPSzH
fbudgYpwfM6q9x30bEHYPqzPGSmVyh0dSY5BDTdcrStBWHHhqPPhZeCdPR8oiEup
TLPkdjIek4vHbRnAfWtgdrenm65nz5XFIauazd8CAwEAATAKBggqhkjOPQQDAgNI
ADBFAiA7pNhGQcdWiJpERRjP+ySj/Emzqky7Dqg4FPg3JwR8EgIhALouXa5Se+wR
XH8rDxxsVNoDkbKjRrBqJscK5vVx2Miq
-----END CERTIFICATE-----
EOF
cat > v1.crt <<'EOF'
-----BEGIN CERTIFICATE-----
MIIC7zCCAdcCAgEsMA0GCSqGSIb3DQEBCwUAMDwxCzAJBgNVBAYTAkRFMQwwCgYD
VQQKDANvbmUxDDAKBgNVBAoMA3R3bzERMA8GA1UEAwwIMTAuMC4wLjEwIBcNMjYx
MjI2MTQyNTE3WhgPMjEwOTAyMTQxNDI1MTdaMDwxCzAJBgNVBAYTAkRFMQwwCgYD
VQQKDANvbmUxDDAKBgNVBAoMA3R3bzERMA8GA1UEAwwIMTAuMC4wLjEwggEiMA0G
CSqGSIb3DQEBAQUAA4IBDwAwggEKAoIBAQDBDf1M7/hOc4sbTASXSqeUqE2FzKWm
6qMLKa+X21FQBrmtKxSqwrcDuUWSr7yrJQQhojd97SYu9/kqzDxYDvwcNyVr9YQy
Dmrqp9RzuPWUEQ+CCFsYZEgXirHW6KVPAhnq+ljhs6P3D/6d54wPRacyvDXIIkej
GfoenRTOrxbt5VluVWXMCpP07SVc3uOIcQbgynt1S2K44WV8lqFB3nQ5wb1wla8y
mrsmtb8yx0hUFz0sx327nYGKcHzOqvcd9GxB2D6szxkplcodHUmOQQ03XK0rQVhx
4ajz4WXgnT0fKIhLqUyz5HYyHpOLx20ZwH1rYHa3p5uuZ8+VxSGrms3fAgMBAAEw
DQYJKoZIhvcNAQELBQADggEBAJ2nYMhZ2T4FZWpRdFsEmJyq6lg2URvmIXq8mYTI
MaFd+f8NJ0KbhpksMQDY5W+KePEYNs3FnNfjdseP/rM0ASUVv2tRCEy66rJrLke7
QfAKB1WNCC+kL0CAna4nQy1RPvb9CpuSe1HCrS/1Tp/Hlf9RfUoIZ9HSag7ohSjY
36I58w+2t0fS0rR9gNVfUou+J5S0oNfE5ObFShrbws2eccbUXiVvsettC1NxaS74
zk3rQMvYzRCe2ZQSiSHIGUH7cUh14Www7eLhc7VcBx43W/toP8r2nSQSAyM30SaS
BZ34+TZIHRisL6uoiHvdssGKl8PNq3Kc596VcbkSIbkJbgY=
-----END CERTIFICATE-----
EOF

# Prints a command, its output and its exit code.
t() { echo "\$ $1"; eval "$1" 2>&1; echo "[$?]"; }
# Masks what differs from run to run.
m() { sed -E 's/([0-9a-fA-F]{2}:){3,}[0-9a-fA-F]{0,2}/HEX/; s/[A-Z][a-z]{2} [ 0-9]{2} [0-9:]{8} 20../DATE/' | grep -v '^ *HEX$' | grep -v '^ *[0-9a-f][0-9a-f]\(:..\)*$'; }
for f in leaf.crt odd.crt; do
t "openssl x509 -in $f -text"
t "openssl x509 -in $f -noout -serial -subject -issuer -dates -fingerprint -modulus -pubkey"
t "openssl x509 -in $f -noout -sha256 -fingerprint -enddate -nameopt RFC2253 -subject -ext subjectAltName,keyUsage,basicConstraints"
t "openssl x509 -in $f -outform der | openssl x509 -inform der | openssl sha1"
done
for f in e.csr; do
t "openssl req -in $f -text -verify -subject -modulus -pubkey"
t "openssl req -noout -subject < $f"
done
for k in e.key; do
t "openssl pkey -in $k"
t "openssl pkey -text -in $k"
t "openssl pkey -pubout -in $k"
t "openssl pkey -text_pub -noout -in $k"
t "openssl pkey -traditional -in $k"
t "openssl pkey -check -noout -in $k"
t "openssl rsa -in $k"
t "openssl rsa -traditional -in $k"
t "openssl rsa -text -noout -modulus -check -in $k"
t "openssl rsa -pubout -in $k"
t "openssl pkey -in $k -outform der | openssl md5"
t "openssl pkey -in $k -pubout | openssl pkey -pubin -text"
done
t "openssl rsa -in r.key -outform der | openssl md5"
t "openssl rsa -in r.key -text -modulus -check | openssl md5"
t "openssl rsa -in r.key -traditional | openssl pkey | openssl md5"
t "openssl ec -in e.key -text"
t "openssl ec -in e.key -pubout"
t "openssl x509 -pubkey -in r.crt | openssl rsa -pubin -outform der 2>/dev/null | openssl dgst -sha256 -hex"
t "openssl req -new -key r.key -subj /CN=u/O=dev"
t "openssl req -new -key r.key -subj /CN=u/O=dev -sha512 -addext 'subjectAltName = DNS:a, IP:1.2.3.4,IP:::1,email:a@b,URI:http://x' -addext keyUsage=critical,digitalSignature,decipherOnly -addext extendedKeyUsage=clientAuth,serverAuth -addext basicConstraints=CA:TRUE,pathlen:2 -addext subjectKeyIdentifier=hash"
t "openssl req -new -key r.key -subj '/cn=u/O=/C=US/O=a+OU=b/L=a,b/ST=é/CN= x\/\"y/DC=a/emailAddress=a@b' -subject"
t "openssl req -new -key r.key -utf8 -subj /CN=é -subject"
t "printf 'US\n\n.\ndev\n\nu\nu@x.y\nab\nabcd\nco\n' | openssl req -new -key r.key"
t "printf 'USA\nU\nDE\n' | openssl req -new -key r.key"
t "printf '.\n.\n.\n.\n.\n.\n.\n.\n.\n' | openssl req -new -key r.key"
t "openssl req -new -key r.key -batch"
t "openssl req -new -key r.key -config csr.conf"
t "openssl req -x509 -key r.key -subj /CN=a -set_serial 5 -addext subjectAltName=DNS:x -text -noout | m"
t "openssl req -x509 -key r.key -subj /CN=a -set_serial 0xff -addext basicConstraints=CA:FALSE -text -noout | m"
t "openssl req -x509 -key e.key -config csr.conf -set_serial 5 -text -noout | m"
t "openssl req -x509 -key r.key -config csr.conf -extensions req_ext -set_serial 5 -text -noout | m"
t "openssl req -x509 -in r.csr -CA e.crt -CAkey e.key -set_serial 5 -text -noout | m"
t "openssl req -x509 -in r.csr -set_serial 5 -noout"
t "openssl req -new -newkey rsa:2048 -nodes -keyout n.key -subj /CN=a -out n.csr 2>&1 | grep -v '^[.+]'; stat -c %a n.key n.csr"
t "openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout n.key -subj /CN=a -noout -text | m"
for x in '' '-copy_extensions copy' '-extfile csr.conf -extensions v3_ext' '-extfile san.ext -extensions foo'; do
t "openssl x509 -req -in r.csr -CA e.crt -CAkey e.key -set_serial 7 $x -noout -text | m"
done
t "openssl x509 -req -in r.csr -CA v1.crt -CAkey r.key -set_serial 7 -extfile san.ext -noout -text | m"
t "openssl x509 -req -in r.csr -signkey r.key -set_serial 7 -extfile san.ext -noout -text | m"
t "openssl x509 -in leaf.crt -signkey r.key -set_serial 7 -noout -text | m"
t "echo 0FFF > r.srl; openssl x509 -req -in e.csr -CA r.crt -CAkey r.key -CAcreateserial -noout -serial; cat r.srl"
t "openssl x509 -req -in e.csr -CA r.crt -CAkey r.key -CAserial nope -noout"
t "openssl x509 -req -in e.csr -CA r.crt -CAkey e.key"
t "openssl x509 -req -in e.csr -CA r.crt"
t "openssl x509 -req -in e.csr -CA nope"
t "openssl x509 -req -in e.csr -CA r.crt -CAkey nope"
t "openssl x509 -req -in e.csr"
t "openssl x509 -req -in r.crt -signkey r.key"
t "openssl x509 -req -in bad.csr -signkey r.key"
t "openssl req -in bad.csr -verify -noout"
t "openssl x509 -req -in r.csr -signkey r.key -days 1 -out d.crt; openssl x509 -in d.crt -checkend 1000; openssl x509 -in d.crt -checkend 100000"
t "openssl x509 -req -in r.csr -signkey r.key -days -1 -out d.crt; openssl verify -CAfile d.crt d.crt"
t "openssl x509 -in r.csr"
t "openssl x509 -in nope"
t "openssl x509 -in"
t "openssl x509 r.crt"
t "openssl foo"
t "openssl version"
t "openssl x509 </dev/null"
t "openssl req -in nope"
t "openssl req -in r.crt"
t "openssl req -new -key nope"
t "openssl req -new -key r.crt"
t "openssl req -new -key r.key -subj CN=u"
t "openssl req -new -key r.key -subj /C=USA"
t "openssl req -new -key r.key -subj /CN"
t "openssl req -new -key r.key -subj /CN=a -days 3 -out /no/x"
t "openssl req -new -key r.key -days x"
t "openssl req -x509 -key r.key -days 0"
t "openssl req -new -config nope"
t "openssl req -new -key r.key -config r.crt"
t "openssl req -new -key r.key -config /dev/null"
t "openssl req -new -key r.key -subj /CN=a -addext foo=bar"
t "openssl req -new -key r.key -subj /CN=a -addext keyUsage=cRLSign -addext keyUsage=cRLSign"
t "openssl rsa -in nope"
t "openssl pkey -in r.crt"
t "openssl rsa -pubin -in r.key"
t "openssl pkey -pubin -in r.key"
t "openssl genrsa 100"
t "openssl genrsa x"
t "openssl genrsa -out /no/x"
t "openssl genrsa 2048 -out k"
t "openssl genpkey"
t "openssl genpkey -algorithm EC"
t "openssl rand"
t "openssl rand -hex 0"
t "openssl rand x"
t "openssl rand -hex 5 | wc -c"
t "openssl rand -base64 100 | wc"
t "openssl rand 7 | wc -c"
t "openssl ecparam -name prime256v1"
t "openssl dgst r.crt nope e.crt"
t "openssl dgst -sha512 -c r.crt"
t "openssl sha384 -r r.crt"
t "openssl dgst -sha256 -hmac k r.crt"
t "openssl dgst -hmac k < r.crt"
t "openssl sha512 -hmac k < r.crt"
t "openssl dgst -binary r.crt | openssl base64"
t "openssl base64 -in csr.conf -A"
t "openssl enc -base64 < san.ext | openssl enc -d -a"
t "openssl dgst -sign r.key r.crt | openssl md5"
t "openssl pkey -in e.key -pubout -out e.pub; openssl dgst -sign e.key -out sig r.crt; openssl dgst -verify e.pub -signature sig r.crt; openssl dgst -verify e.pub -signature sig e.crt"
t "printf YQ== | openssl base64 -d; echo; printf YQ== | openssl base64 -d -A"
V="openssl verify -attime 1900000000"
t "$V -CAfile r.crt leaf.crt r.crt"
t "$V nope"
t "$V leaf.crt r.crt"
t "$V -CAfile nope leaf.crt"
t "$V -CAfile r.key leaf.crt"
t "$V -CAfile r.crt -attime 4000000000 leaf.crt"
t "$V -CAfile r.crt -attime 40 leaf.crt"
t "$V -CAfile twin.crt leaf.crt"
t "$V -CAfile twin.crt plain.crt"
t "$V -CAfile e.crt leaf.crt"
t "$V -untrusted r.crt leaf.crt"
t "$V -CAfile r.crt < leaf.crt"
t "$V -CAfile r.crt -untrusted mid.crt deep.crt"
t "$V -CAfile mid.crt deep.crt"
t "$V -CAfile mid.crt -partial_chain deep.crt"
t "$V -CAfile r.crt deep.crt"
t "$V -CAfile r.crt -untrusted leaf.crt under.crt"
t "$V -CAfile leaf.crt leaf.crt"
t "$V -CAfile e.crt e.crt"
t "$V -CAfile v1.crt v1.crt"
t "openssl req -x509 -key r.key -subj /CN=a -days 200000000000"
t "openssl req -x509 -key r.key -subj /CN=a -days 3000000"
t "openssl x509 -req -in r.csr -signkey r.key -days -2"
cat > users.conf <<'EOF'
[req]
prompt = no
distinguished_name = first
[first]
CN = first
[ann]
prompt = no
distinguished_name = ann_name
req_extensions = old
[ann_name]
CN = ann
[old]
nsCertType = client, server
nsComment = "Ann, a client"
EOF
t "openssl req -new -key r.key -config users.conf -section ann | tee ann.csr | openssl md5"
t "openssl x509 -req -in ann.csr -CA r.crt -CAkey r.key -copy_extensions copyall -noout -ext nsCertType,nsComment"
t "OPENSSL_CONF=users.conf openssl req -new -key r.key -noout -subject"
t "openssl req -x509 -key r.key -subj /CN=a -config /etc/ssl/openssl.cnf -extensions v3_req -noout -text | grep Repudiation"
t "openssl x509 -in r.crt -inform der"
t "openssl x509 -in r.crt -outform der -out c.der; openssl x509 -in c.der -noout -subject; openssl x509 -in c.der -inform pem"
t "openssl req -in r.csr -outform der -out r.der; openssl req -in r.der -inform der -noout -subject; openssl req -in r.der"
t "openssl rsa -in r.key -inform der"
t "openssl x509 -in r.crt -noout -CAkey r.key -CAcreateserial -extensions a"
t "openssl req -new -key r.key -subj /CN=a -CAkey r.key -noout"
t "openssl x509 -in r.crt -noout -enddate -subject -dates -issuer -subject"
t "openssl genrsa -out other.key 2048; openssl req -in r.csr -noout -verify -key other.key"
t "openssl req -new -key r.key -subj /CN=a -extensions nope"
t "openssl req -x509 -key r.key -subj /CN=a -reqexts nope"
t "openssl req -new -key r.key -subj /CN=a -addext 'subjectAltName=\"DNS:a\"' | openssl md5"
t "echo a | openssl base64 -d -e"
t "openssl sha1 -binary -hex r.crt"
t "openssl dgst -sha256 -sign r.key -hex r.crt | cut -c1-40"
t "openssl dgst -sign r.key r.crt e.crt"
t "openssl dgst -sign r.key -hmac k r.crt"
t "openssl pkey -in e.key -pubout -text -noout"
t "openssl req -key r.key -subj /CN=a < /dev/null"
t "openssl req -newkey 1024 -nodes -keyout n.key -subj /CN=a -noout -text 2>/dev/null | grep Public-Key"
t "openssl req -new -key r.key -subj '/CN=a\\'"
