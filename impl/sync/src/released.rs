//! Names from earlier releases, which keep working.

use std::sync::Arc;

use crate::{Notified, Notifier, Notifiers, Parked};

#[doc(hidden)]
#[deprecated = "renamed to `Notified`"]
pub use crate::notifier::Notified as Heard;
#[doc(hidden)]
#[deprecated = "renamed to `Notifier`"]
pub use crate::notifier::Notifier as Bell;
#[doc(hidden)]
#[deprecated = "renamed to `Notifiers`"]
pub use crate::notifier::Notifiers as Bells;

impl Notifier {
    #[doc(hidden)]
    #[deprecated = "renamed to `notify`"]
    pub fn ring(&self) {
        self.notify();
    }

    #[doc(hidden)]
    #[deprecated = "renamed to `notified`"]
    pub fn heard(&self) -> Notified<'_> {
        self.notified()
    }
}

impl<Name: Copy + PartialEq> Notifiers<Name> {
    #[doc(hidden)]
    #[deprecated = "renamed to `add`"]
    pub fn hang(&mut self, name: Name, notifier: &Arc<Notifier>) {
        self.add(name, notifier);
    }

    #[doc(hidden)]
    #[deprecated = "renamed to `remove`"]
    pub fn take_down(&mut self, notifier: &Arc<Notifier>) {
        self.remove(notifier);
    }

    #[doc(hidden)]
    #[deprecated = "renamed to `notify`"]
    pub fn ring(&mut self) {
        self.notify();
    }

    #[doc(hidden)]
    #[deprecated = "renamed to `notify_for`"]
    pub fn ring_for(&mut self, name: Name) {
        self.notify_for(name);
    }
}

impl Parked {
    #[doc(hidden)]
    #[deprecated = "renamed to `notifier`"]
    pub fn bell(&self) -> &Arc<Notifier> {
        self.notifier()
    }
}
