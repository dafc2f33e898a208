//! Signs what a seat keeps to prove that it had joined, in case the database loses that.

use ring::hmac;

use podlab_classroom::class::Settings;
use podlab_classroom::recovery::{Known, Receipt, SignedReceipt};
use podlab_engine::hex;

use super::secret::is_same;

fn signature(settings: &Settings, seat_secret: &str, receipt: &Receipt) -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA256, settings.teacher_secret.as_bytes());
    let text = serde_json::to_string(&(seat_secret, receipt)).expect("a receipt has no maps");
    hex::encode(hmac::sign(&key, text.as_bytes()).as_ref())
}

pub(super) fn signed(settings: &Settings, seat_secret: &str, receipt: Receipt) -> SignedReceipt {
    SignedReceipt { signature: signature(settings, seat_secret, &receipt), receipt }
}

/// The client's receipt, if this class has given it to this seat.
pub(super) fn verified<'k>(
    settings: &Settings,
    seat_secret: &str,
    known: &'k Known,
) -> Option<&'k Receipt> {
    let signed = known.receipt.as_ref()?;
    let expected = signature(settings, seat_secret, &signed.receipt);
    is_same(&signed.signature, &expected).then_some(&signed.receipt)
}
