//! Tests of jq and yq without a machine. Those in pipes are with the other guests' tests.

mod bench;
mod limits;
mod recordings;
mod streams;
