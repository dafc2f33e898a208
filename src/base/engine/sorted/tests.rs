//! The standard collections judge: both get the same random operations.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use super::*;
use crate::{Seed, Stream};

fn bound(key: u64, random: &mut Stream) -> Bound<u64> {
    match random.below(3) {
        0 => Bound::Included(key),
        1 => Bound::Excluded(key),
        _ => Bound::Unbounded,
    }
}

#[test]
fn a_map_of_many_chunks_behaves_like_a_b_tree() {
    let mut random = Seed(1).stream("map");
    let mut map = SortedMap::new();
    let mut model = BTreeMap::new();
    let mut most_chunks = 0;

    for turn in 0..6_000_u64 {
        let key = random.below(700);
        match random.below(200) {
            0 => {
                map.retain(|key, _| !(200..400).contains(key) && key % 7 > 0);
                model.retain(|key, _| !(200..400).contains(key) && key % 7 > 0);
            }
            1..18 => assert_eq!(map.pop_first(), model.pop_first()),
            18..50 => assert_eq!(map.remove(&key), model.remove(&key)),
            50..90 => assert_eq!(map.entry(key).or_insert(turn), model.entry(key).or_insert(turn)),
            90..110 => {
                let range = (bound(key, &mut random), bound(key + 90, &mut random));
                assert!(map.range(range).eq(model.range(range)));
                assert!(map.range(range).rev().eq(model.range(range).rev()));
                assert!(map.iter_mut().eq(model.iter_mut()));
            }
            _ => assert_eq!(map.insert(key, turn), model.insert(key, turn)),
        }

        assert_eq!(map.get(&key), model.get(&key));
        assert_eq!(map.len(), model.len());
        assert_eq!(map.first_key_value(), model.first_key_value());
        assert_eq!(map.last_key_value(), model.last_key_value());
        most_chunks = most_chunks.max(map.chunks.len());
    }

    assert!(most_chunks > 6, "{most_chunks}");
    assert_eq!(format!("{map:?}"), format!("{model:?}"));
    assert!(map.into_iter().eq(model));
}

#[test]
fn the_two_ends_of_an_iterator_meet() {
    let set: SortedSet<u32> = (0..200).collect();

    for from_the_front in [0, 1, 63, 64, 65, 128, 200] {
        let mut members = set.iter();
        assert_eq!(members.by_ref().take(from_the_front).count(), from_the_front);
        assert_eq!(members.by_ref().rev().count(), 200 - from_the_front);
        assert_eq!(members.next(), None);
    }
}

#[test]
fn equality_does_not_depend_on_the_order_of_insertion() {
    let rising: SortedSet<u32> = (0..200).collect();
    let falling: SortedSet<u32> = (0..200).rev().collect();

    assert_eq!(rising, falling);
    assert_ne!(rising, (1..201).collect());
}

#[test]
fn sets_combine_like_b_trees() {
    let even: SortedSet<u32> = (0..300).step_by(2).collect();
    let thirds: SortedSet<u32> = (0..300).step_by(3).collect();
    let even_model: BTreeSet<u32> = even.iter().copied().collect();
    let thirds_model: BTreeSet<u32> = thirds.iter().copied().collect();

    assert!(even.difference(&thirds).eq(even_model.difference(&thirds_model)));
    assert!(even.intersection(&thirds).eq(even_model.intersection(&thirds_model)));
    assert!(SortedSet::from([0, 6]).is_subset(&even) && !thirds.is_subset(&even));
    assert!(SortedSet::from([1, 3]).is_disjoint(&even) && !thirds.is_disjoint(&even));
}
