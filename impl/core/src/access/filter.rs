//! Selects ACLs, to describe or delete them (`AclBindingFilter`).

use super::{Acl, WILDCARD};

/// In each of Kafka's enumerations, this number matches everything.
const ANY: i8 = 1;
/// The pattern type that selects every ACL which covers a resource of this name.
const MATCH: i8 = 2;

/// A filter as a request has it.
#[derive(Clone, Copy, Debug)]
pub struct AclFilter<'a> {
    /// The numbers of [`Acl::codes`].
    pub codes: [i8; 4],
    /// The name, principal and host. `None` matches any.
    pub texts: [Option<&'a str>; 3],
}

impl AclFilter<'_> {
    /// Whether it selects this ACL.
    pub fn selects(&self, acl: &Acl) -> bool {
        let ([_, pattern, ..], [name, principal, host]) = (self.codes, self.texts);
        let fits_code = |(place, (own, its)): (usize, (i8, i8))| own == ANY || own == its || (place, own) == (1, MATCH);
        let fits_name = |name: &str| match (pattern, acl.prefixed) {
            (MATCH, true) => name.starts_with(&acl.name),
            (MATCH, false) => acl.name == name || acl.name == WILDCARD,
            _ => acl.name == name,
        };
        self.codes.into_iter().zip(acl.codes()).enumerate().all(fits_code)
            && name.is_none_or(fits_name)
            && principal.is_none_or(|principal| principal == acl.principal)
            && host.is_none_or(|host| host == acl.host)
    }
}
