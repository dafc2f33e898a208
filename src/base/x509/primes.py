"""Prints primes.txt, the primes from which podlab makes RSA keys.

    pip install gmpy2; python3 src/base/x509/primes.py > src/base/x509/primes.txt
"""

import hashlib
import itertools

import gmpy2

EXPONENT = 65537
# The bits of a key, and how many primes there are for it.
POOLS = [(1024, 65), (2048, 289), (3072, 33), (4096, 49)]


def number(name, bits):
    return int.from_bytes(hashlib.shake_256(name.encode()).digest(bits // 8), "big")


def multipliers(bits, base):
    for attempt in itertools.count():
        # With the top bits of both factors set, two primes make a modulus of the full length.
        multiplier = number(f"{bits} {attempt}", 32) | 0xC000_0000
        if multiplier % EXPONENT and gmpy2.is_prime(multiplier * base + 1):
            yield multiplier


print("# Made by primes.py. A paragraph has the bits of a key, a base, and multipliers, the last two in")
print("# hexadecimal. Each multiplier times the base, plus one, is a prime.")
for bits, count in POOLS:
    width = bits // 2 - 32
    base = (number(f"podlab {bits}", width) | 0x1F << (width - 5)) & ~1
    assert base % EXPONENT
    found = [f"{one:x}" for one in itertools.islice(multipliers(bits, base), count)]
    assert len(set(found)) == count

    print(f"\n{bits}\n{base:x}")
    for start in range(0, count, 11):
        print(*found[start : start + 11])
