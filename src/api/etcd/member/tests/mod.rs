//! Tests of members under load and failures, from the client's side.

mod durability;
mod group;
mod leases;
mod quorum;
mod single_member;
mod space;
