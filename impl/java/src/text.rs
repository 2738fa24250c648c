//! Turns the bytes of a user's file into text.
//!
//! A file is in UTF-8, unless a byte-order mark says that it is in UTF-16. Invalid bytes become U+FFFD, so they do no
//! harm in a comment. Whoever uses a value calls [`check_value`] first. No error quotes the text, which may be a secret.

use std::borrow::Cow;

/// The line with the error, and the reason.
pub type Malformed = (usize, String);

const HAS_NUL: &str = "it has a NUL character: save the file as UTF-8, or as UTF-16 with a byte-order mark";

/// The text of a file, without its byte-order mark.
pub fn decode(bytes: &[u8]) -> Cow<'_, str> {
    let (text, _encoding, _has_invalid_bytes) = encoding_rs::UTF_8.decode(bytes);
    text
}

/// The text of a request's body, or `None` if it has invalid bytes. A body may hold U+FFFD as data.
pub fn decode_whole(bytes: &[u8]) -> Option<Cow<'_, str>> {
    let (text, _encoding, has_invalid_bytes) = encoding_rs::UTF_8.decode(bytes);
    (!has_invalid_bytes).then_some(text)
}

/// Whether a file begins with the byte-order mark of UTF-8. Java's own parser takes that mark for a part of the text.
pub fn has_utf_8_mark(bytes: &[u8]) -> bool {
    encoding_rs::Encoding::for_bom(bytes).is_some_and(|(encoding, _)| encoding == encoding_rs::UTF_8)
}

/// Whether [`decode`] has replaced invalid bytes in this part of a file.
pub fn has_invalid_bytes(text: &str) -> bool {
    text.contains(char::REPLACEMENT_CHARACTER)
}

/// Fails if a decoded file has a NUL character, as UTF-16 without a byte-order mark does. No key would be recognised.
pub fn check_file(text: &str) -> Result<(), Malformed> {
    match text.split_once('\0') {
        Some((before, _)) => Err((before.matches('\n').count() + 1, HAS_NUL.to_owned())),
        None => Ok(()),
    }
}

/// Fails if the value of a setting had invalid bytes.
pub fn check_value(value: &str) -> Result<(), &'static str> {
    if has_invalid_bytes(value) {
        return Err("the value is not valid UTF-8: save the file as UTF-8, or write the character as a \\u escape");
    }
    Ok(())
}

/// The text of a file that is used as a whole, such as a password.
pub fn decode_value(bytes: &[u8]) -> Result<String, &'static str> {
    let value = decode(bytes);
    if value.contains('\0') {
        return Err(HAS_NUL);
    }
    if has_invalid_bytes(&value) {
        return Err("it is not valid UTF-8: save the file as UTF-8");
    }
    Ok(value.into_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_chooses_the_encoding() {
        for bytes in [&b"\xc3\xbc"[..], b"\xef\xbb\xbf\xc3\xbc", b"\xff\xfe\xfc\x00", b"\xfe\xff\x00\xfc"] {
            assert_eq!(decode_value(bytes).as_deref(), Ok("ü"), "{bytes:?}");
        }
    }

    #[test]
    fn a_password_in_latin_1_or_in_unmarked_utf_16_is_refused() {
        assert_eq!(decode_value(b"gr\xfcn"), Err("it is not valid UTF-8: save the file as UTF-8"));
        assert_eq!(decode_value(b"p\0w\0"), Err(HAS_NUL));
    }

    #[test]
    fn a_nul_character_is_reported_with_its_line() {
        assert_eq!(check_file("a=1\n\0b=2"), Err((2, HAS_NUL.to_owned())));
    }
}
