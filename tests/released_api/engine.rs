// Written by generate.py.

mod root {
    use podlab::{apiserver as _, class_server as _, classroom as _, cli as _, client as _, cluster as _, controllers as _, engine as _, etcd as _, kubectl as _, kubelet as _, machine as _, model as _, monitoring as _, network as _, printers as _, scenario as _, scheduler as _, session as _, storage as _, tui as _, wire as _};
}

mod engine {
    use podlab::engine::{Agenda as _, Cause as _, CauseId as _, Divergence as _, FastMap as _, FastSet as _, History as _, Journal as _, Seed as _, SequenceMap as _, SimDuration as _, SimTime as _, Sort as _, SortedMap as _, SortedSet as _, Stream as _, Trace as _, VecMap as _, agenda as _, fast_map as _, fnv as _, go_parse as _, hex as _, history as _, journal as _, random as _, sequence_map as _, sort as _, sorted as _, time as _, trace as _, vec_map as _};
    use indexmap::IndexMap;
    use indexmap::IndexSet;
    use podlab::engine::Agenda;
    use podlab::engine::Cause;
    use podlab::engine::CauseId;
    use podlab::engine::Divergence;
    use podlab::engine::FastMap;
    use podlab::engine::FastSet;
    use podlab::engine::History;
    use podlab::engine::Journal;
    use podlab::engine::Seed;
    use podlab::engine::SequenceMap;
    use podlab::engine::SimDuration;
    use podlab::engine::SimTime;
    use podlab::engine::Sort;
    use podlab::engine::SortedMap;
    use podlab::engine::SortedSet;
    use podlab::engine::Stream;
    use podlab::engine::Trace;
    use podlab::engine::VecMap;
    use podlab::engine::fast_map::Hasher;
    use podlab::engine::history::HistoryEntry;
    use podlab::engine::journal::Entry;
    use podlab::engine::sorted::Iter;
    use podlab::engine::sorted::IterMut;
    use podlab::engine::sorted::Keys;
    use podlab::engine::sorted::OccupiedEntry;
    use podlab::engine::sorted::Values;
    use podlab::engine::sorted::ValuesMut;
    use podlab::engine::trace::Recording;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::any::Any;
    use std::borrow::Borrow;
    use std::cmp::Ordering;
    use std::fmt::Debug;
    use std::fmt::Display;
    use std::hash::Hash;
    use std::ops::Add;
    use std::ops::AddAssign;
    use std::ops::Div;
    use std::ops::Index;
    use std::ops::Mul;
    use std::ops::RangeBounds;
    use std::ops::Sub;
    use std::sync::Arc;
    const _: () = { fn f<S>() -> Agenda<S> { <Agenda<S>>::new() } };
    const _: () = { fn f<'this, S>(a0: &'this mut Agenda<S>, a1: SimTime, a2: S) { <Agenda<S>>::push(a0, a1, a2) } };
    const _: () = { fn f<'this, S>(a0: &'this mut Agenda<S>) -> Option<(SimTime, S)> { <Agenda<S>>::pop(a0) } };
    const _: () = { fn f<'this, S>(a0: &'this Agenda<S>) -> Option<SimTime> { <Agenda<S>>::next_at(a0) } };
    const _: () = { fn f<'this, S>(a0: &'this Agenda<S>) -> usize { <Agenda<S>>::len(a0) } };
    const _: () = { fn f<'this, S>(a0: &'this Agenda<S>) -> bool { <Agenda<S>>::is_empty(a0) } };
    const _: () = { fn f<S: Clone>() where S: 'static { fn check<S: Clone, Checked: ?Sized + Clone>() where S: 'static {} check::<S, Agenda<S>>() } };
    const _: () = { fn f<S: Debug>() where S: 'static { fn check<S: Debug, Checked: ?Sized + Debug>() where S: 'static {} check::<S, Agenda<S>>() } };
    const _: () = { fn f<S>() where S: 'static { fn check<S, Checked: ?Sized + Default>() where S: 'static {} check::<S, Agenda<S>>() } };
    const _: () = { fn f<K, V>(it: *mut FastMap<K, V>) -> *mut (IndexMap<K, V, Hasher>) { it } };
    const _: () = { fn f<K>(it: *mut FastSet<K>) -> *mut (IndexSet<K, Hasher>) { it } };
    const _: () = { fn f(index: usize, first: Option<HistoryEntry>, second: Option<HistoryEntry>) -> Divergence { Divergence { index, first, second } } };
    const _: () = { fn f() { implements!(Divergence: Send + Sync + Clone + Debug + PartialEq + Eq + Display) } };
    const _: () = { fn f<'this>(a0: &'this History) -> &'this [HistoryEntry] { History::marks(a0) } };
    const _: () = { fn f() -> History { History::new() } };
    const _: () = { fn f<'this>(a0: &'this mut History, a1: SimTime, a2: impl Into<String>) { History::push(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this History) -> &'this [HistoryEntry] { History::entries(a0) } };
    const _: () = { fn f<'this>(a0: &'this History, a1: &History) -> Option<Divergence> { History::first_divergence(a0, a1) } };
    const _: () = { fn f() { implements!(History: Send + Sync + Clone + Debug + Default + PartialEq + Eq) } };
    const _: () = { fn f<I>() -> Journal<I> { <Journal<I>>::new() } };
    const _: () = { fn f<'this, I>(a0: &'this mut Journal<I>, a1: SimTime, a2: I) { <Journal<I>>::push(a0, a1, a2) } };
    const _: () = { fn f<'this, I>(a0: &'this Journal<I>) -> &'this [Entry<I>] { <Journal<I>>::entries(a0) } };
    const _: () = { fn f<'this, I>(a0: &'this Journal<I>) -> usize { <Journal<I>>::len(a0) } };
    const _: () = { fn f<'this, I>(a0: &'this Journal<I>) -> bool { <Journal<I>>::is_empty(a0) } };
    const _: () = { fn f<'this, I>(a0: &'this mut Journal<I>, a1: usize) { <Journal<I>>::truncate(a0, a1) } };
    const _: () = { fn f<I: Clone>() where I: 'static { fn check<I: Clone, Checked: ?Sized + Clone>() where I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I: Debug>() where I: 'static { fn check<I: Debug, Checked: ?Sized + Debug>() where I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I: Default>() where I: 'static { fn check<I: Default, Checked: ?Sized + Default>() where I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I: PartialEq>() where I: 'static { fn check<I: PartialEq, Checked: ?Sized + PartialEq>() where I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I: Eq>() where I: 'static { fn check<I: Eq, Checked: ?Sized + Eq>() where I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I>() where I: Serialize, I: 'static { fn check<I, Checked: ?Sized + Serialize>() where I: Serialize, I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f<I>() where I: Deserialize<'static>, I: 'static { fn check<I, Checked: ?Sized + Deserialize<'static>>() where I: Deserialize<'static>, I: 'static {} check::<I, Journal<I>>() } };
    const _: () = { fn f(a0: u64) -> Seed { Seed(a0) } };
    const _: () = { fn f(a0: Seed, a1: &str) -> Stream { Seed::stream(a0, a1) } };
    const _: () = { fn f() { implements!(Seed: Send + Sync + Clone + Copy + Debug + PartialEq + Eq) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream, a1: u64) -> u64 { Stream::below(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream, a1: SimDuration, a2: SimDuration) -> SimDuration { Stream::between(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream, a1: SimDuration, a2: u64) -> SimDuration { Stream::jitter(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream, a1: u32) -> bool { Stream::chance(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream) -> u64 { Stream::bits(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream, a1: usize) -> String { Stream::name_suffix(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream) -> String { Stream::uuid(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Stream) -> [u8; 16] { Stream::uuid_bytes(a0) } };
    const _: () = { fn f() { implements!(Stream: Send + Sync + Clone + Debug) } };
    const _: () = { fn f<'this, V>(a0: &'this mut SequenceMap<V>, a1: u64, a2: V) { <SequenceMap<V>>::push(a0, a1, a2) } };
    const _: () = { fn f<'this, V>(a0: &'this mut SequenceMap<V>, a1: u64) -> Option<&'this mut V> { <SequenceMap<V>>::get_mut(a0, a1) } };
    const _: () = { fn f<'this, V>(a0: &'this mut SequenceMap<V>, a1: u64) -> Option<V> { <SequenceMap<V>>::remove(a0, a1) } };
    const _: () = { fn f<'this, V>(a0: &'this SequenceMap<V>) -> Option<(u64, &'this V)> { <SequenceMap<V>>::first(a0) } };
    const _: () = { fn f<'this, V>(a0: &'this SequenceMap<V>) -> impl Iterator<Item = (u64, &'this V)> { <SequenceMap<V>>::iter(a0) } };
    const _: () = { fn f<'this, V>(a0: &'this SequenceMap<V>) -> usize { <SequenceMap<V>>::len(a0) } };
    const _: () = { fn f<'this, V>(a0: &'this SequenceMap<V>) -> bool { <SequenceMap<V>>::is_empty(a0) } };
    const _: () = { fn f<'this, V>(a0: &'this mut SequenceMap<V>) { <SequenceMap<V>>::clear(a0) } };
    const _: () = { fn f<V: Clone>() where V: 'static { fn check<V: Clone, Checked: ?Sized + Clone>() where V: 'static {} check::<V, SequenceMap<V>>() } };
    const _: () = { fn f<V: Debug>() where V: 'static { fn check<V: Debug, Checked: ?Sized + Debug>() where V: 'static {} check::<V, SequenceMap<V>>() } };
    const _: () = { fn f<V>() where V: 'static { fn check<V, Checked: ?Sized + Default>() where V: 'static {} check::<V, SequenceMap<V>>() } };
    const _: () = { fn f<'this, T, This: Sort<T>>(a0: &'this mut This) where T: Ord { <This as Sort<T>>::stable_sort(a0) } };
    const _: () = { fn f<'this, T, This: Sort<T>>(a0: &'this mut This, a1: impl FnMut(&T, &T) -> Ordering) { <This as Sort<T>>::stable_sort_by(a0, a1) } };
    const _: () = { fn f<'this, T, This: Sort<T>, K: Ord>(a0: &'this mut This, a1: impl FnMut(&T) -> K) { <This as Sort<T>>::stable_sort_by_key::<K>(a0, a1) } };
    const _: () = { struct Own<T>(T); impl<T, This: Sort<T>> Sort<T> for Own<This> { fn stable_sort(self: &mut Self) where T: Ord { loop {} } fn stable_sort_by(self: &mut Self, _: impl FnMut(&T, &T) -> Ordering) { loop {} } fn stable_sort_by_key<K: Ord>(self: &mut Self, _: impl FnMut(&T) -> K) { loop {} } } };
    const _: () = { const fn f<K, V>() -> SortedMap<K, V> { <SortedMap<K, V>>::new() } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> usize { <SortedMap<K, V>>::len(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> bool { <SortedMap<K, V>>::is_empty(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) { <SortedMap<K, V>>::clear(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> Iter<'this, K, V> { <SortedMap<K, V>>::iter(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> IterMut<'this, K, V> { <SortedMap<K, V>>::iter_mut(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> Keys<'this, K, V> { <SortedMap<K, V>>::keys(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> Values<'this, K, V> { <SortedMap<K, V>>::values(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> ValuesMut<'this, K, V> { <SortedMap<K, V>>::values_mut(a0) } };
    const _: () = { fn f<K, V>(a0: SortedMap<K, V>) -> impl DoubleEndedIterator<Item = K> { <SortedMap<K, V>>::into_keys(a0) } };
    const _: () = { fn f<K, V>(a0: SortedMap<K, V>) -> impl DoubleEndedIterator<Item = V> { <SortedMap<K, V>>::into_values(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> Option<(&'this K, &'this V)> { <SortedMap<K, V>>::first_key_value(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this SortedMap<K, V>) -> Option<(&'this K, &'this V)> { <SortedMap<K, V>>::last_key_value(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> Option<OccupiedEntry<'this, K, V>> { <SortedMap<K, V>>::first_entry(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> Option<(K, V)> { <SortedMap<K, V>>::pop_first(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>) -> Option<(K, V)> { <SortedMap<K, V>>::pop_last(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut SortedMap<K, V>, a1: impl FnMut(&K, &mut V) -> bool) { <SortedMap<K, V>>::retain(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this SortedMap<K, V>, a1: &Q) -> Option<&'this V> where K: Borrow<Q> { <SortedMap<K, V>>::get::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this SortedMap<K, V>, a1: &Q) -> Option<(&'this K, &'this V)> where K: Borrow<Q> { <SortedMap<K, V>>::get_key_value::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut SortedMap<K, V>, a1: &Q) -> Option<&'this mut V> where K: Borrow<Q> { <SortedMap<K, V>>::get_mut::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this SortedMap<K, V>, a1: &Q) -> bool where K: Borrow<Q> { <SortedMap<K, V>>::contains_key::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V>(a0: &'this mut SortedMap<K, V>, a1: K, a2: V) -> Option<V> { <SortedMap<K, V>>::insert(a0, a1, a2) } };
    const _: () = { fn f<'this, K: Ord, V>(a0: &'this mut SortedMap<K, V>, a1: K) -> podlab::engine::sorted::Entry<'this, K, V> { <SortedMap<K, V>>::entry(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut SortedMap<K, V>, a1: &Q) -> Option<V> where K: Borrow<Q> { <SortedMap<K, V>>::remove::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut SortedMap<K, V>, a1: &Q) -> Option<(K, V)> where K: Borrow<Q> { <SortedMap<K, V>>::remove_entry::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized, R: RangeBounds<Q>>(a0: &'this SortedMap<K, V>, a1: R) -> Iter<'this, K, V> where K: Borrow<Q> { <SortedMap<K, V>>::range::<Q, R>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut SortedMap<K, V>, a1: &Q) -> SortedMap<K, V> where K: Borrow<Q> { <SortedMap<K, V>>::split_off::<Q>(a0, a1) } };
    const _: () = { fn f<K: Clone, V: Clone>() where K: 'static, V: 'static { fn check<K: Clone, V: Clone, Checked: ?Sized + Clone>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Default + IntoIterator>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Debug, V: Debug>() where K: 'static, V: 'static { fn check<K: Debug, V: Debug, Checked: ?Sized + Debug>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: PartialEq, V: PartialEq>() where K: 'static, V: 'static { fn check<K: PartialEq, V: PartialEq, Checked: ?Sized + PartialEq>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Eq, V: Eq>() where K: 'static, V: 'static { fn check<K: Eq, V: Eq, Checked: ?Sized + Eq>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V>() where K: 'static, Q: 'static, V: 'static { fn check<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V, Checked: ?Sized + Index<&'static Q>>() where K: 'static, Q: 'static, V: 'static {} check::<K, Q, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Ord, V>() where K: 'static, V: 'static { fn check<K: Ord, V, Checked: ?Sized + Extend<(K, V)> + FromIterator<(K, V)>>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Ord, V, const N: usize>() where K: 'static, V: 'static { fn check<K: Ord, V, const N: usize, Checked: ?Sized + From<[(K, V); N]>>() where K: 'static, V: 'static {} check::<K, V, N, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Serialize, V: Serialize>() where K: 'static, V: 'static { fn check<K: Serialize, V: Serialize, Checked: ?Sized + Serialize>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K: Deserialize<'static> + Ord, V: Deserialize<'static>>() where K: 'static, V: 'static { fn check<K: Deserialize<'static> + Ord, V: Deserialize<'static>, Checked: ?Sized + Deserialize<'static>>() where K: 'static, V: 'static {} check::<K, V, SortedMap<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + IntoIterator>() where K: 'static, V: 'static {} check::<K, V, &'static SortedMap<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + IntoIterator>() where K: 'static, V: 'static {} check::<K, V, &'static mut SortedMap<K, V>>() } };
    const _: () = { const fn f<T>() -> SortedSet<T> { <SortedSet<T>>::new() } };
    const _: () = { fn f<'this, T>(a0: &'this SortedSet<T>) -> usize { <SortedSet<T>>::len(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this SortedSet<T>) -> bool { <SortedSet<T>>::is_empty(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this mut SortedSet<T>) { <SortedSet<T>>::clear(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this SortedSet<T>) -> Keys<'this, T, ()> { <SortedSet<T>>::iter(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this SortedSet<T>) -> Option<&'this T> { <SortedSet<T>>::first(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this SortedSet<T>) -> Option<&'this T> { <SortedSet<T>>::last(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this mut SortedSet<T>) -> Option<T> { <SortedSet<T>>::pop_first(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this mut SortedSet<T>) -> Option<T> { <SortedSet<T>>::pop_last(a0) } };
    const _: () = { fn f<'this, T>(a0: &'this mut SortedSet<T>, a1: impl FnMut(&T) -> bool) { <SortedSet<T>>::retain(a0, a1) } };
    const _: () = { fn f<'this, T: Ord, Q: Ord + ?Sized>(a0: &'this SortedSet<T>, a1: &Q) -> bool where T: Borrow<Q> { <SortedSet<T>>::contains::<Q>(a0, a1) } };
    const _: () = { fn f<'this, T: Ord, Q: Ord + ?Sized>(a0: &'this SortedSet<T>, a1: &Q) -> Option<&'this T> where T: Borrow<Q> { <SortedSet<T>>::get::<Q>(a0, a1) } };
    const _: () = { fn f<'this, T: Ord>(a0: &'this mut SortedSet<T>, a1: T) -> bool { <SortedSet<T>>::insert(a0, a1) } };
    const _: () = { fn f<'this, T: Ord, Q: Ord + ?Sized>(a0: &'this mut SortedSet<T>, a1: &Q) -> bool where T: Borrow<Q> { <SortedSet<T>>::remove::<Q>(a0, a1) } };
    const _: () = { fn f<'this, T: Ord, Q: Ord + ?Sized, R: RangeBounds<Q>>(a0: &'this SortedSet<T>, a1: R) -> Keys<'this, T, ()> where T: Borrow<Q> { <SortedSet<T>>::range::<Q, R>(a0, a1) } };
    const _: () = { fn f<'a, T: Ord>(a0: &'a SortedSet<T>, a1: &'a SortedSet<T>) -> impl Iterator<Item = &'a T> + Clone { <SortedSet<T>>::difference(a0, a1) } };
    const _: () = { fn f<'a, T: Ord>(a0: &'a SortedSet<T>, a1: &'a SortedSet<T>) -> impl Iterator<Item = &'a T> + Clone { <SortedSet<T>>::intersection(a0, a1) } };
    const _: () = { fn f<'this, T: Ord>(a0: &'this SortedSet<T>, a1: &SortedSet<T>) -> bool { <SortedSet<T>>::is_subset(a0, a1) } };
    const _: () = { fn f<'this, T: Ord>(a0: &'this SortedSet<T>, a1: &SortedSet<T>) -> bool { <SortedSet<T>>::is_disjoint(a0, a1) } };
    const _: () = { fn f<T: Clone>() where T: 'static { fn check<T: Clone, Checked: ?Sized + Clone>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: PartialEq>() where T: 'static { fn check<T: PartialEq, Checked: ?Sized + PartialEq>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: Eq>() where T: 'static { fn check<T: Eq, Checked: ?Sized + Eq>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T>() where T: 'static { fn check<T, Checked: ?Sized + Default + IntoIterator>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: Debug>() where T: 'static { fn check<T: Debug, Checked: ?Sized + Debug>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: Ord>() where T: 'static { fn check<T: Ord, Checked: ?Sized + Extend<T> + FromIterator<T>>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: Ord, const N: usize>() where T: 'static { fn check<T: Ord, const N: usize, Checked: ?Sized + From<[T; N]>>() where T: 'static {} check::<T, N, SortedSet<T>>() } };
    const _: () = { fn f<T: Serialize>() where T: 'static { fn check<T: Serialize, Checked: ?Sized + Serialize>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T: Deserialize<'static> + Ord>() where T: 'static { fn check<T: Deserialize<'static> + Ord, Checked: ?Sized + Deserialize<'static>>() where T: 'static {} check::<T, SortedSet<T>>() } };
    const _: () = { fn f<T>() where T: 'static { fn check<T, Checked: ?Sized + IntoIterator>() where T: 'static {} check::<T, &'static SortedSet<T>>() } };
    const _: () = { fn f() -> SimDuration { SimDuration::ZERO } };
    const _: () = { const fn f(a0: u64) -> SimDuration { SimDuration::from_micros(a0) } };
    const _: () = { const fn f(a0: u64) -> SimDuration { SimDuration::from_millis(a0) } };
    const _: () = { const fn f(a0: u64) -> SimDuration { SimDuration::from_secs(a0) } };
    const _: () = { const fn f(a0: SimDuration) -> u64 { SimDuration::as_micros(a0) } };
    const _: () = { const fn f(a0: SimDuration) -> u64 { SimDuration::as_millis(a0) } };
    const _: () = { const fn f(a0: SimDuration) -> u64 { SimDuration::as_secs(a0) } };
    const _: () = { fn f(a0: &str) -> Option<SimDuration> { SimDuration::parse(a0) } };
    const _: () = { const fn f(a0: SimDuration, a1: SimDuration) -> SimDuration { SimDuration::saturating_sub(a0, a1) } };
    const _: () = { fn f() { implements!(SimDuration: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static> + Add + AddAssign + Mul<u64> + Div<u64> + Display) } };
    const _: () = { fn f() { implements!(SimTime: Add<SimDuration> + AddAssign<SimDuration>) } };
    const _: () = { fn f() -> SimTime { SimTime::ZERO } };
    const _: () = { fn f() -> SimTime { SimTime::MAX } };
    const _: () = { const fn f(a0: u64) -> SimTime { SimTime::from_micros(a0) } };
    const _: () = { const fn f(a0: u64) -> SimTime { SimTime::from_secs(a0) } };
    const _: () = { const fn f(a0: SimTime) -> u64 { SimTime::as_micros(a0) } };
    const _: () = { const fn f(a0: SimTime) -> u64 { SimTime::as_secs(a0) } };
    const _: () = { const fn f(a0: SimTime, a1: SimTime) -> SimDuration { SimTime::since(a0, a1) } };
    const _: () = { const fn f(a0: SimTime, a1: SimDuration) -> SimTime { SimTime::saturating_sub(a0, a1) } };
    const _: () = { fn f() { implements!(SimTime: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash + Serialize + Deserialize<'static> + Add<SimDuration> + AddAssign<SimDuration> + Sub + Display) } };
    const _: () = { fn f(parent: CauseId, at: SimTime, actor: Arc<str>, verb: &'static str, object: Arc<str>, text: Arc<str>) -> Cause { Cause { parent, at, actor, verb, object, text } } };
    const _: () = { fn f() { implements!(Cause: Send + Sync + Clone + Debug + PartialEq + Eq) } };
    const _: () = { fn f() -> CauseId { CauseId::NONE } };
    const _: () = { fn f(a0: CauseId) -> bool { CauseId::is_some(a0) } };
    const _: () = { fn f(a0: CauseId) -> u32 { CauseId::number(a0) } };
    const _: () = { fn f() { implements!(CauseId: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq + PartialOrd + Ord + Hash) } };
    const _: () = { fn f(a0: Recording) -> Trace { Trace::new(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Trace, a1: Recording) -> Recording { Trace::set_recording(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Trace) -> bool { Trace::is_recording(a0) } };
    const _: () = { fn f<'this>(a0: &'this mut Trace, a1: Cause) -> CauseId { Trace::record(a0, a1) } };
    const _: () = { fn f<'this, D>(a0: &'this mut Trace, a1: Cause, a2: D) -> CauseId where D: Any + PartialEq + Send + Sync { Trace::record_with::<D>(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Trace, a1: CauseId) -> Option<&'this Cause> { Trace::get(a0, a1) } };
    const _: () = { fn f<'this, D: Any>(a0: &'this Trace, a1: CauseId) -> Option<&'this D> { Trace::detail::<D>(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this Trace) -> usize { Trace::len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Trace) -> usize { Trace::kept_len(a0) } };
    const _: () = { fn f<'this>(a0: &'this Trace) -> bool { Trace::is_empty(a0) } };
    const _: () = { fn f<'this>(a0: &'this Trace) -> impl DoubleEndedIterator<Item = (CauseId, &'this Cause)> { Trace::iter(a0) } };
    const _: () = { fn f<'this>(a0: &'this Trace, a1: usize) -> impl DoubleEndedIterator<Item = (CauseId, &'this Cause)> { Trace::iter_from(a0, a1) } };
    const _: () = { fn f<'this>(a0: &'this mut Trace, a1: SimTime, a2: fn(&dyn Any) -> bool) { Trace::thin(a0, a1, a2) } };
    const _: () = { fn f<'this>(a0: &'this Trace, a1: CauseId) -> impl Iterator<Item = (CauseId, &'this Cause)> { Trace::chain(a0, a1) } };
    const _: () = { fn f() { implements!(Trace: Send + Sync + Clone + Debug + Default) } };
    const _: () = { const fn f<K, V>() -> VecMap<K, V> { <VecMap<K, V>>::new() } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> usize { <VecMap<K, V>>::len(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> bool { <VecMap<K, V>>::is_empty(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> podlab::engine::vec_map::Iter<'this, K, V> { <VecMap<K, V>>::iter(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut VecMap<K, V>) -> impl DoubleEndedIterator<Item = (&'this K, &'this mut V)> + ExactSizeIterator { <VecMap<K, V>>::iter_mut(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> impl DoubleEndedIterator<Item = &'this K> + ExactSizeIterator { <VecMap<K, V>>::keys(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> impl DoubleEndedIterator<Item = &'this V> + ExactSizeIterator + Clone { <VecMap<K, V>>::values(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut VecMap<K, V>) -> impl DoubleEndedIterator<Item = &'this mut V> + ExactSizeIterator { <VecMap<K, V>>::values_mut(a0) } };
    const _: () = { fn f<K, V>(a0: VecMap<K, V>) -> impl DoubleEndedIterator<Item = V> + ExactSizeIterator { <VecMap<K, V>>::into_values(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> Option<(&'this K, &'this V)> { <VecMap<K, V>>::first_key_value(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this VecMap<K, V>) -> Option<(&'this K, &'this V)> { <VecMap<K, V>>::last_key_value(a0) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut VecMap<K, V>, a1: impl FnMut(&K, &mut V) -> bool) { <VecMap<K, V>>::retain(a0, a1) } };
    const _: () = { fn f<'this, K, V>(a0: &'this mut VecMap<K, V>) { <VecMap<K, V>>::clear(a0) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this VecMap<K, V>, a1: &Q) -> Option<&'this V> where K: Borrow<Q> { <VecMap<K, V>>::get::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut VecMap<K, V>, a1: &Q) -> Option<&'this mut V> where K: Borrow<Q> { <VecMap<K, V>>::get_mut::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this VecMap<K, V>, a1: &Q) -> bool where K: Borrow<Q> { <VecMap<K, V>>::contains_key::<Q>(a0, a1) } };
    const _: () = { fn f<'this, K: Ord, V>(a0: &'this mut VecMap<K, V>, a1: K, a2: V) -> Option<V> { <VecMap<K, V>>::insert(a0, a1, a2) } };
    const _: () = { fn f<'this, K: Ord, V>(a0: &'this mut VecMap<K, V>, a1: K, a2: impl FnOnce() -> V) -> &'this mut V { <VecMap<K, V>>::get_or_insert_with(a0, a1, a2) } };
    const _: () = { fn f<'this, K: Ord, V, Q: Ord + ?Sized>(a0: &'this mut VecMap<K, V>, a1: &Q) -> Option<V> where K: Borrow<Q> { <VecMap<K, V>>::remove::<Q>(a0, a1) } };
    const _: () = { fn f<K: Clone, V: Clone>() where K: 'static, V: 'static { fn check<K: Clone, V: Clone, Checked: ?Sized + Clone>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K: Debug, V: Debug>() where K: 'static, V: 'static { fn check<K: Debug, V: Debug, Checked: ?Sized + Debug>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K: PartialEq, V: PartialEq>() where K: 'static, V: 'static { fn check<K: PartialEq, V: PartialEq, Checked: ?Sized + PartialEq>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K: Eq, V: Eq>() where K: 'static, V: 'static { fn check<K: Eq, V: Eq, Checked: ?Sized + Eq>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Default + IntoIterator>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + IntoIterator>() where K: 'static, V: 'static {} check::<K, V, &'static VecMap<K, V>>() } };
    const _: () = { fn f<K: Ord, V>() where K: 'static, V: 'static { fn check<K: Ord, V, Checked: ?Sized + Extend<(K, V)> + FromIterator<(K, V)>>() where K: 'static, V: 'static {} check::<K, V, VecMap<K, V>>() } };
    const _: () = { fn f<K: Ord, V, const N: usize>() where K: 'static, V: 'static { fn check<K: Ord, V, const N: usize, Checked: ?Sized + From<[(K, V); N]>>() where K: 'static, V: 'static {} check::<K, V, N, VecMap<K, V>>() } };
}

mod engine__agenda {
    use podlab::engine::agenda::{Agenda as _};
}

mod engine__fast_map {
    use podlab::engine::fast_map::{FastMap as _, FastSet as _, Hasher as _};
    use foldhash::fast::FixedState;
    use podlab::engine::fast_map::Hasher;
    const _: () = { fn f(it: *mut Hasher) -> *mut (FixedState) { it } };
}

mod engine__fnv {
    use podlab::engine::fnv::{BASIS_32 as _, BASIS_64 as _, extend_32a as _, extend_64a as _, hash_32 as _, hash_32a as _, hash_64a as _, mix_64a as _};
    const _: u32 = podlab::engine::fnv::BASIS_32;
    const _: u64 = podlab::engine::fnv::BASIS_64;
    const _: () = { fn f(a0: &[u8]) -> u32 { podlab::engine::fnv::hash_32(a0) } };
    const _: () = { fn f(a0: &[u8]) -> u32 { podlab::engine::fnv::hash_32a(a0) } };
    const _: () = { fn f(a0: &[u8]) -> u64 { podlab::engine::fnv::hash_64a(a0) } };
    const _: () = { fn f(a0: u32, a1: &[u8]) -> u32 { podlab::engine::fnv::extend_32a(a0, a1) } };
    const _: () = { fn f(a0: u64, a1: &[u8]) -> u64 { podlab::engine::fnv::extend_64a(a0, a1) } };
    const _: () = { fn f(a0: u64, a1: u64) -> u64 { podlab::engine::fnv::mix_64a(a0, a1) } };
}

mod engine__go_parse {
    use podlab::engine::go_parse::{boolean as _, duration as _, duration_error as _};
    const _: () = { fn f(a0: &str) -> Result<bool, String> { podlab::engine::go_parse::boolean(a0) } };
    const _: () = { fn f(a0: &str) -> Result<i64, String> { podlab::engine::go_parse::duration(a0) } };
    const _: () = { fn f(a0: &str) -> String { podlab::engine::go_parse::duration_error(a0) } };
}

mod engine__hex {
    use podlab::engine::hex::{encode as _};
    const _: () = { fn f(a0: &[u8]) -> String { podlab::engine::hex::encode(a0) } };
}

mod engine__history {
    use podlab::engine::history::{Divergence as _, History as _, HistoryEntry as _};
    use podlab::engine::SimTime;
    use podlab::engine::history::HistoryEntry;
    use std::fmt::Debug;
    const _: () = { fn f(at: SimTime, line: String) -> HistoryEntry { HistoryEntry { at, line } } };
    const _: () = { fn f() { implements!(HistoryEntry: Send + Sync + Clone + Debug + PartialEq + Eq) } };
}

mod engine__journal {
    use podlab::engine::journal::{Entry as _, Journal as _};
    use podlab::engine::SimTime;
    use podlab::engine::journal::Entry;
    use serde::Serialize;
    use serde::de::Deserialize;
    use std::fmt::Debug;
    const _: () = { fn f<I>(at: SimTime, input: I) -> Entry<I> { Entry { at, input } } };
    const _: () = { fn f<I: Clone>() where I: 'static { fn check<I: Clone, Checked: ?Sized + Clone>() where I: 'static {} check::<I, Entry<I>>() } };
    const _: () = { fn f<I: Debug>() where I: 'static { fn check<I: Debug, Checked: ?Sized + Debug>() where I: 'static {} check::<I, Entry<I>>() } };
    const _: () = { fn f<I: PartialEq>() where I: 'static { fn check<I: PartialEq, Checked: ?Sized + PartialEq>() where I: 'static {} check::<I, Entry<I>>() } };
    const _: () = { fn f<I: Eq>() where I: 'static { fn check<I: Eq, Checked: ?Sized + Eq>() where I: 'static {} check::<I, Entry<I>>() } };
    const _: () = { fn f<I>() where I: Serialize, I: 'static { fn check<I, Checked: ?Sized + Serialize>() where I: Serialize, I: 'static {} check::<I, Entry<I>>() } };
    const _: () = { fn f<I>() where I: Deserialize<'static>, I: 'static { fn check<I, Checked: ?Sized + Deserialize<'static>>() where I: Deserialize<'static>, I: 'static {} check::<I, Entry<I>>() } };
}

mod engine__random {
    use podlab::engine::random::{Seed as _, Stream as _, uuid_text as _};
    const _: () = { fn f(a0: [u8; 16]) -> String { podlab::engine::random::uuid_text(a0) } };
}

mod engine__sequence_map {
    use podlab::engine::sequence_map::{SequenceMap as _};
}

mod engine__sort {
    use podlab::engine::sort::{Sort as _};
}

mod engine__sorted {
    use podlab::engine::sorted::{Entry as _, IntoIter as _, Iter as _, IterMut as _, Keys as _, OccupiedEntry as _, SetIntoIter as _, SortedMap as _, SortedSet as _, VacantEntry as _, Values as _, ValuesMut as _};
    use podlab::engine::sorted::Entry;
    use podlab::engine::sorted::IntoIter;
    use podlab::engine::sorted::Iter;
    use podlab::engine::sorted::IterMut;
    use podlab::engine::sorted::Keys;
    use podlab::engine::sorted::OccupiedEntry;
    use podlab::engine::sorted::SetIntoIter;
    use podlab::engine::sorted::VacantEntry;
    use podlab::engine::sorted::Values;
    use podlab::engine::sorted::ValuesMut;
    const _: () = { fn f<'a, K, V>(it: Entry<'a, K, V>) { match it { Entry::Occupied { .. } | Entry::Vacant { .. } => () } } };
    const _: () = { fn f<'a, K, V>(a0: OccupiedEntry<'a, K, V>) -> Entry<'a, K, V> { Entry::Occupied(a0) } };
    const _: () = { fn f<'a, K, V>(a0: VacantEntry<'a, K, V>) -> Entry<'a, K, V> { Entry::Vacant(a0) } };
    const _: () = { fn f<'a, K, V>(a0: Entry<'a, K, V>, a1: V) -> &'a mut V { <Entry<'a, K, V>>::or_insert(a0, a1) } };
    const _: () = { fn f<'a, K, V>(a0: Entry<'a, K, V>, a1: impl FnOnce() -> V) -> &'a mut V { <Entry<'a, K, V>>::or_insert_with(a0, a1) } };
    const _: () = { fn f<'a, K, V>(a0: Entry<'a, K, V>) -> &'a mut V where V: Default { <Entry<'a, K, V>>::or_default(a0) } };
    const _: () = { fn f<'a, K, V>(a0: Entry<'a, K, V>, a1: impl FnOnce(&mut V)) -> Entry<'a, K, V> { <Entry<'a, K, V>>::and_modify(a0, a1) } };
    const _: () = { fn f<'this, 'a, K, V>(a0: &'this OccupiedEntry<'a, K, V>) -> &'this K { <OccupiedEntry<'a, K, V>>::key(a0) } };
    const _: () = { fn f<'this, 'a, K, V>(a0: &'this OccupiedEntry<'a, K, V>) -> &'this V { <OccupiedEntry<'a, K, V>>::get(a0) } };
    const _: () = { fn f<'this, 'a, K, V>(a0: &'this mut OccupiedEntry<'a, K, V>) -> &'this mut V { <OccupiedEntry<'a, K, V>>::get_mut(a0) } };
    const _: () = { fn f<'a, K, V>(a0: OccupiedEntry<'a, K, V>) -> &'a mut V { <OccupiedEntry<'a, K, V>>::into_mut(a0) } };
    const _: () = { fn f<'a, K, V>(a0: OccupiedEntry<'a, K, V>) -> V { <OccupiedEntry<'a, K, V>>::remove(a0) } };
    const _: () = { fn f<'a, K, V>(a0: OccupiedEntry<'a, K, V>) -> (K, V) { <OccupiedEntry<'a, K, V>>::remove_entry(a0) } };
    const _: () = { fn f<'this, 'a, K, V>(a0: &'this VacantEntry<'a, K, V>) -> &'this K { <VacantEntry<'a, K, V>>::key(a0) } };
    const _: () = { fn f<'a, K, V>(a0: VacantEntry<'a, K, V>, a1: V) -> &'a mut V { <VacantEntry<'a, K, V>>::insert(a0, a1) } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Iterator + DoubleEndedIterator>() where K: 'static, V: 'static {} check::<K, V, IntoIter<K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Clone + Iterator + DoubleEndedIterator>() where K: 'static, V: 'static {} check::<K, V, Iter<'static, K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Iterator>() where K: 'static, V: 'static {} check::<K, V, IterMut<'static, K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Clone + Iterator + DoubleEndedIterator>() where K: 'static, V: 'static {} check::<K, V, Keys<'static, K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Clone + Iterator + DoubleEndedIterator>() where K: 'static, V: 'static {} check::<K, V, Values<'static, K, V>>() } };
    const _: () = { fn f<K, V>() where K: 'static, V: 'static { fn check<K, V, Checked: ?Sized + Iterator>() where K: 'static, V: 'static {} check::<K, V, ValuesMut<'static, K, V>>() } };
    const _: () = { fn f<T>() where T: 'static { fn check<T, Checked: ?Sized + Iterator + DoubleEndedIterator>() where T: 'static {} check::<T, SetIntoIter<T>>() } };
}

mod engine__time {
    use podlab::engine::time::{SimDuration as _, SimTime as _};
}

mod engine__trace {
    use podlab::engine::trace::{Cause as _, CauseId as _, Checksum as _, Recording as _, Trace as _};
    use podlab::engine::SimTime;
    use podlab::engine::Trace;
    use podlab::engine::trace::Checksum;
    use podlab::engine::trace::Recording;
    use std::fmt::Debug;
    const _: () = { fn f<'this>(a0: &'this mut Checksum, a1: &Trace, a2: SimTime) -> Option<u32> { Checksum::before(a0, a1, a2) } };
    const _: () = { fn f() { implements!(Checksum: Send + Sync + Clone + Copy + Debug + Default) } };
    const _: () = { fn f(it: Recording) { match it { Recording::On | Recording::Off => () } } };
    const _: () = { fn f() { implements!(Recording: Send + Sync + Clone + Copy + Debug + Default + PartialEq + Eq) } };
}

mod engine__vec_map {
    use podlab::engine::vec_map::{Iter as _, VecMap as _};
    use podlab::engine::vec_map::Iter;
    use std::iter::Map;
    const _: () = { fn f<'a, K, V>(it: *mut Iter<'a, K, V>) -> *mut (Map<std::slice::Iter<'a, (K, V)>, fn(&'a (K, V)) -> (&'a K, &'a V)>) { it } };
}
