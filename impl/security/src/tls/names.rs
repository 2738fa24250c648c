//! The names in a certificate, as Java writes them.

use std::collections::BTreeSet;

use x509_parser::asn1_rs::{Tag, ToDer as _};
use x509_parser::parse_x509_certificate;
use x509_parser::x509::AttributeTypeAndValue;

/// The attributes that RFC 2253 has words for. Any other is written as numbers, with its value in hex.
const KEYWORDS: [(&str, &str); 9] = [
    ("2.5.4.3", "CN"),
    ("2.5.4.6", "C"),
    ("2.5.4.7", "L"),
    ("2.5.4.8", "ST"),
    ("2.5.4.9", "STREET"),
    ("2.5.4.10", "O"),
    ("2.5.4.11", "OU"),
    ("0.9.2342.19200300.100.1.1", "UID"),
    ("0.9.2342.19200300.100.1.25", "DC"),
];

/// The subject of a certificate in the form of `X500Principal.getName`, which ACLs contain.
pub fn subject(certificate: &[u8]) -> Option<String> {
    let (_, parsed) = parse_x509_certificate(certificate).ok()?;
    let mut parts = Vec::new();
    for part in parsed.subject().iter() {
        parts.push(part.iter().map(attribute).collect::<Option<Vec<_>>>()?.join("+"));
    }
    parts.reverse();
    Some(parts.join(","))
}

/// The alternative names of a certificate, in any form that can be compared.
pub(super) fn alternatives(certificate: &[u8]) -> BTreeSet<String> {
    let Ok((_, parsed)) = parse_x509_certificate(certificate) else { return BTreeSet::new() };
    let names = parsed.subject_alternative_name().ok().flatten();
    names.iter().flat_map(|names| &names.value.general_names).map(ToString::to_string).collect()
}

fn attribute(attribute: &AttributeTypeAndValue<'_>) -> Option<String> {
    let (id, value) = (attribute.attr_type().to_id_string(), attribute.attr_value());
    let keyword = KEYWORDS.iter().find(|(known, _)| *known == id).map(|(_, keyword)| *keyword);
    let text = match value.tag() {
        Tag::Utf8String | Tag::PrintableString | Tag::Ia5String => String::from_utf8(value.data.to_vec()).ok(),
        Tag::T61String => Some(value.data.iter().copied().map(char::from).collect()),
        Tag::BmpString => {
            String::from_utf16(&value.data.as_chunks().0.iter().copied().map(u16::from_be_bytes).collect::<Vec<_>>())
                .ok()
        }
        _ => None,
    };
    let mut out = format!("{}=", keyword.unwrap_or(&id));
    let Some(text) = text.filter(|_| keyword.is_some()) else {
        return Some(format!("{out}#{}", hex::encode(value.to_der_vec().ok()?)));
    };
    let inner = text.len() - text.trim_start_matches([' ', '\r']).len()..text.trim_end_matches([' ', '\r']).len();
    for (at, c) in text.char_indices() {
        match c {
            '\0' => out.push_str("\\00"),
            c if ",=+<>#;\"\\".contains(c) || !inner.contains(&at) => out.extend(['\\', c]),
            c => out.push(c),
        }
    }
    Some(out)
}
