//! Released items of `bellwether_sync`. Written by `generate.py`.

use bellwether_sync::{Bell, Bells, Charge, Heard, Released, Slots};
use std::fmt::{Debug};
use std::sync::{Arc};

const _: fn() = || { type This = Bell; let _: fn() -> This = This::new; let _: fn(&This) = This::ring; let _: fn(&This) -> Heard<'_> = This::heard; implements!(This: Debug + Default + Send + Sync); };
const _: fn() = || {
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>, a1: Name, a2: &Arc<Bell>) { <Bells<Name>>::hang(a0, a1, a2) } }
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>, a1: &Arc<Bell>) { <Bells<Name>>::take_down(a0, a1) } }
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>) { <Bells<Name>>::ring(a0) } }
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>, a1: Name) { <Bells<Name>>::ring_for(a0, a1) } }
    { fn f<Name: Copy + PartialEq>(a0: &Bells<Name>) -> usize { <Bells<Name>>::len(a0) } }
    { fn f<Name: Copy + PartialEq>(a0: &Bells<Name>) -> bool { <Bells<Name>>::is_empty(a0) } }
    { fn f<Name>(a: Bells<Name>) -> impl Send where Name: Send { a } }
    { fn f<Name>(a: Bells<Name>) -> impl Sync where Name: Sync { a } }
    { fn f<Name: Debug>(a: Bells<Name>) -> impl Debug { a } }
    { fn f<Name>(a: Bells<Name>) -> impl Default { a } }
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>, a1: Name, a2: &Arc<Bell>) { <Bells<Name>>::add(a0, a1, a2) } }
    { fn f<Name: Copy + PartialEq>(a0: &mut Bells<Name>, a1: &Arc<Bell>) { <Bells<Name>>::remove(a0, a1) } }
};
const _: fn() = || {
    type This = bellwether_sync::Budget;
    let _: fn(usize, bool) -> Arc<This> = This::new;
    let _: fn(&This) -> usize = This::used;
    let _: fn(&Arc<This>) -> Charge = This::charge;
    let _: fn(&Arc<This>, usize) -> Charge = This::grant;
    implements!(This: Debug + Send + Sync);
};
const _: fn() = || { type This = Charge; let _: fn(&This) -> usize = This::bytes; let _: fn(&mut This, usize) = This::set; { async fn f(a0: &mut This) { This::room(a0).await } } implements!(This: Debug + Send + Sync); };
const _: fn() = || {
    { fn f<'a>(a: Heard<'a>) -> impl Send { a } }
    { fn f<'a>(a: Heard<'a>) -> impl Sync { a } }
    { fn f<'a>(a: Heard<'a>) -> impl Debug { a } }
    { fn f(a: Heard<'_>) -> impl std::future::Future<Output = ()> { a } }
};
const _: fn() = || { type This = bellwether_sync::Lamport; let _: fn(u64) -> This = This::new; let _: fn(&This, u64) = This::observe; let _: fn(&This) -> u64 = This::stamp; let _: fn(&This, u64) -> u64 = This::tick; implements!(This: Debug + Send + Sync); };
const _: fn() = || {
    type This = bellwether_sync::Parked;
    let _: fn(&This) -> &Arc<Bell> = This::bell;
    let _: fn(&This, Released) = This::release;
    let _: fn(&This) -> Option<Released> = This::released;
    implements!(This: Debug + Default + Send + Sync);
};
const _: fn() = || {
    type This = Released;
    exhaustive!(This = This: Go | Void);
    units!(This: Go, Void);
    implements!(This: Clone + Copy + Debug + Eq + Ord + PartialEq + PartialOrd + Send + Sync);
};
const _: fn() = || {
    { fn f<H: Clone, T>(a0: &Slots<H, T>, a1: usize, a2: T) { <Slots<H, T>>::set(a0, a1, a2) } }
    { fn f<H: Clone, T>(a0: &Slots<H, T>, a1: usize, a2: H) { <Slots<H, T>>::expect(a0, a1, a2) } }
    { fn f<H: Clone, T>(a0: &Slots<H, T>, a1: usize, a2: impl std::ops::FnOnce(H) -> T) { <Slots<H, T>>::done(a0, a1, a2) } }
    { fn f<H: Clone, T>(a0: &Slots<H, T>) -> bool { <Slots<H, T>>::is_complete(a0) } }
    { fn f<H: Clone, T>(a0: &Slots<H, T>) -> Vec<H> { <Slots<H, T>>::open(a0) } }
    { async fn f<H: Clone, T>(a0: &Slots<H, T>) { <Slots<H, T>>::complete(a0).await } }
    { fn f<H: Clone, T>(a0: &Slots<H, T>, a1: usize) -> Option<T> { <Slots<H, T>>::take(a0, a1) } }
    { fn f<H, T>(a: Slots<H, T>) -> impl Send where T: Send, H: Send { a } }
    { fn f<H, T>(a: Slots<H, T>) -> impl Sync where T: Send, H: Send { a } }
    { fn f<H: Debug, T: Debug>(a: Slots<H, T>) -> impl Debug { a } }
    { fn f<H, T>(a: Slots<H, T>) -> impl Default { a } }
};
