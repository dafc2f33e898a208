//! Lingering close, which ensures that the client receives the last response.
//!
//! A client that is rejected while still sending (body too large, no credentials) must be able to
//! read the error. Closing immediately would answer its in-flight data with a TCP reset, which
//! discards what the client has not read yet. So the write side is shut down first, and input is
//! drained until the client closes too.
//!
//! Source: nginx' `lingering_close`; Go's `rstAvoidanceDelay` is a simpler equivalent.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep, sleep};

/// Draining stops after this long without input. Source: nginx' `lingering_timeout`.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);
/// Limit on the total draining time. Source: nginx' `lingering_time`.
const LINGER_TIME_MAX: Duration = Duration::from_secs(30);

/// A stream whose shutdown is a lingering close.
pub(crate) struct Lingering<S> {
    stream: S,
    closing: Option<Closing>,
}

/// Closed for writing; the client has not closed yet.
struct Closing {
    idle_timer: Pin<Box<Sleep>>,
    deadline: Instant,
}

impl<S> Lingering<S> {
    pub(crate) fn new(stream: S) -> Self {
        Self { stream, closing: None }
    }
}

impl Closing {
    fn start() -> Self {
        Self {
            idle_timer: Box::pin(sleep(IDLE_TIMEOUT)),
            deadline: Instant::now() + LINGER_TIME_MAX,
        }
    }

    /// Discards input until EOF, an error or a timeout.
    fn poll<S: AsyncRead + Unpin>(
        &mut self,
        stream: &mut S,
        context: &mut Context<'_>,
    ) -> Poll<()> {
        let mut scratch = [0; 16 * 1024];
        loop {
            let mut buffer = ReadBuf::new(&mut scratch);
            match Pin::new(&mut *stream).poll_read(context, &mut buffer) {
                Poll::Ready(Ok(())) if !buffer.filled().is_empty() => {
                    let now = Instant::now();
                    if now >= self.deadline {
                        return Poll::Ready(());
                    }
                    self.idle_timer.as_mut().reset(self.deadline.min(now + IDLE_TIMEOUT));
                }
                Poll::Ready(_) => return Poll::Ready(()),
                Poll::Pending => return self.idle_timer.as_mut().poll(context),
            }
        }
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Lingering<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        to: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_read(context, to)
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncWrite for Lingering<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        slices: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        Pin::new(&mut self.stream).poll_write_vectored(context, slices)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let Self { stream, closing } = &mut *self;
        // This is polled again while it drains; the write side is shut down only once.
        if closing.is_none() {
            ready!(Pin::new(&mut *stream).poll_shutdown(context))?;
        }
        closing.get_or_insert_with(Closing::start).poll(stream, context).map(Ok)
    }
}
