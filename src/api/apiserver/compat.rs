//! What released versions had in this crate and podlab no longer uses.

use podlab_etcd::{EtcdError, KeyValue, RequestId, TxnResponse};
use podlab_model::Object;

use crate::{ApiServer, CallId, Ctx, Stored};

#[deprecated(note = "renamed to `CallId`")]
pub type Ticket = CallId;

#[deprecated(note = "renamed to `CallId`")]
#[expect(non_snake_case, reason = "it stands for the constructor of the old name")]
#[must_use]
pub fn Ticket(number: u64) -> CallId {
    CallId(number)
}

impl ApiServer {
    #[deprecated(note = "renamed to `on_txn_result`")]
    pub fn on_done(
        &mut self,
        id: RequestId,
        result: Result<TxnResponse<Stored>, EtcdError>,
        ctx: &mut Ctx<'_>,
    ) {
        self.on_txn_result(id, result, ctx);
    }
}

impl Stored {
    #[deprecated(note = "renamed to `read`")]
    pub fn of(entry: &KeyValue<Self>) -> Option<Object> {
        Self::read(entry)
    }
}
