//! The app as a WebAssembly module: a [`Request`](protocol::Request) in, a
//! [`Response`](protocol::Response) out, both as JSON.
//!
//! The module imports nothing, so it needs no generated glue and cannot reach the network or the
//! page. `page/simulation/module.js` calls it: [`reserve`], write the request there, [`call`], then read
//! [`output_length`] bytes at [`output`].
//!
//! Reading order: [`protocol`], [`runtime`], [`view`], [`page`], [`link`], [`folder`], [`keys`], [`ansi`].
#![expect(unsafe_code, reason = "for the names of the exports; there is no unsafe block")]

mod ansi;
mod downloads;
mod folder;
mod keys;
mod link;
mod page;
mod protocol;
mod runtime;
#[cfg(test)]
mod typescript;
mod view;

use std::cell::RefCell;

use runtime::Runtime;

podlab_guests::link!();

thread_local! {
    /// The request, then the response or the message of a panic.
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static RUNTIME: RefCell<Runtime> = RefCell::new(Runtime::new());
}

/// Makes space for a request; returns its address.
#[unsafe(no_mangle)]
pub extern "C" fn reserve(length: usize) -> *mut u8 {
    BUFFER.set(vec![0; length]);
    BUFFER.with_borrow_mut(Vec::as_mut_ptr)
}

/// Handles the request. After a trap only the output may be read: the message of the panic, or
/// nothing if memory ran out.
#[unsafe(no_mangle)]
pub extern "C" fn call() {
    std::panic::set_hook(Box::new(|panic| BUFFER.set(panic.to_string().into_bytes())));
    let request =
        serde_json::from_slice(&BUFFER.take()).expect("the page sends only known requests");
    let response = RUNTIME.with_borrow_mut(|runtime| runtime.handle(request));
    BUFFER.set(serde_json::to_vec(&response).expect("all keys are strings"));
}

#[unsafe(no_mangle)]
pub extern "C" fn output() -> *const u8 {
    BUFFER.with_borrow(Vec::as_ptr)
}

#[unsafe(no_mangle)]
pub extern "C" fn output_length() -> usize {
    BUFFER.with_borrow(Vec::len)
}
