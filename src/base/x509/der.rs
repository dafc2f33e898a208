//! DER, the binary encoding of ASN.1. Source: ITU-T X.690.

use num_bigint::BigUint;

pub(crate) const BOOLEAN: u8 = 0x01;
pub(crate) const INTEGER: u8 = 0x02;
pub(crate) const BIT_STRING: u8 = 0x03;
pub(crate) const OCTET_STRING: u8 = 0x04;
pub(crate) const OID: u8 = 0x06;
pub(crate) const UTF8_STRING: u8 = 0x0c;
pub(crate) const PRINTABLE_STRING: u8 = 0x13;
pub(crate) const IA5_STRING: u8 = 0x16;
pub(crate) const UTC_TIME: u8 = 0x17;
pub(crate) const GENERALIZED_TIME: u8 = 0x18;
pub(crate) const BMP_STRING: u8 = 0x1e;
pub(crate) const SEQUENCE: u8 = 0x30;
pub(crate) const SET: u8 = 0x31;

/// Whole elements.
pub(crate) const TRUE: &[u8] = &[BOOLEAN, 1, 0xff];
pub(crate) const NULL: &[u8] = &[0x05, 0];

/// The tag of the field `[number]`, if it holds other elements.
pub(crate) const fn field(number: u8) -> u8 {
    0xa0 | number
}

/// The tag of the field `[number]`, if it holds plain bytes.
pub(crate) const fn plain_field(number: u8) -> u8 {
    0x80 | number
}

/// An element whose content is `parts` in a row.
pub(crate) fn element(tag: u8, parts: &[&[u8]]) -> Vec<u8> {
    let content = parts.concat();
    let length = (content.len() as u64).to_be_bytes();
    let length = without_leading_zeros(&length);

    // A length from 128 on is preceded by the number of its bytes.
    let head: &[u8] = if content.len() < 0x80 { &[tag] } else { &[tag, 0x80 | length.len() as u8] };
    [head, length, &content].concat()
}

pub(crate) fn sequence(parts: &[&[u8]]) -> Vec<u8> {
    element(SEQUENCE, parts)
}

/// The element of an object identifier from [`oid`](crate::oid).
#[must_use]
pub fn oid(content: &[u8]) -> Vec<u8> {
    element(OID, &[content])
}

/// A number without a sign, from its bytes with the highest first.
pub(crate) fn integer(bytes: &[u8]) -> Vec<u8> {
    let digits = without_leading_zeros(bytes);
    // The top bit would make it negative.
    let sign: &[u8] = if digits.first().is_none_or(|byte| *byte >= 0x80) { &[0] } else { &[] };
    element(INTEGER, &[sign, digits])
}

pub(crate) fn number(number: &BigUint) -> Vec<u8> {
    integer(&number.to_bytes_be())
}

/// A bit string of whole bytes.
pub(crate) fn bits(bytes: &[u8]) -> Vec<u8> {
    element(BIT_STRING, &[&[0], bytes])
}

/// Keeps one byte of a number that is zero.
pub(crate) fn without_leading_zeros(bytes: &[u8]) -> &[u8] {
    let last = bytes.len().saturating_sub(1);
    &bytes[bytes.iter().position(|byte| *byte != 0).unwrap_or(last)..]
}

/// The bytes of a number, with zeros in front up to `length`.
pub(crate) fn padded(number: &BigUint, length: usize) -> Vec<u8> {
    let bytes = number.to_bytes_be();
    [vec![0; length.saturating_sub(bytes.len())], bytes].concat()
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Element<'a> {
    pub(crate) tag: u8,
    pub(crate) content: &'a [u8],
    /// With tag and length.
    pub(crate) whole: &'a [u8],
}

/// Reads elements that stand in a row. A method that returns `None` has consumed nothing.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reader<'a>(pub(crate) &'a [u8]);

impl<'a> Reader<'a> {
    /// Reads the elements of the sequence that `bytes` start with.
    pub(crate) fn inside(bytes: &'a [u8]) -> Option<Self> {
        Self(bytes).enter(SEQUENCE)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn any(&mut self) -> Option<Element<'a>> {
        let ([tag, first], rest) = self.0.split_first_chunk()?;
        let (length, rest) = match first {
            ..=0x7f => (usize::from(*first), rest),
            0x81..=0x83 => {
                let (digits, rest) = rest.split_at_checked(usize::from(first & 0x7f))?;
                (digits.iter().fold(0, |length, byte| length << 8 | usize::from(*byte)), rest)
            }
            _ => return None,
        };

        let (content, rest) = rest.split_at_checked(length)?;
        let whole = &self.0[..self.0.len() - rest.len()];
        self.0 = rest;
        Some(Element { tag: *tag, content, whole })
    }

    /// The content of the next element, if it has this tag.
    pub(crate) fn take(&mut self, tag: u8) -> Option<&'a [u8]> {
        if self.0.first() != Some(&tag) {
            return None;
        }
        Some(self.any()?.content)
    }

    pub(crate) fn enter(&mut self, tag: u8) -> Option<Self> {
        self.take(tag).map(Self)
    }

    pub(crate) fn number(&mut self) -> Option<BigUint> {
        self.take(INTEGER).map(BigUint::from_bytes_be)
    }

    /// The bytes of a bit string, without the count of unused bits.
    pub(crate) fn bits(&mut self) -> Option<&'a [u8]> {
        Some(self.take(BIT_STRING)?.get(1..).unwrap_or_default())
    }

    /// `false` if it is left out.
    pub(crate) fn boolean(&mut self) -> bool {
        self.take(BOOLEAN).is_some_and(|content| content != [0])
    }
}
