//! Finds the batches in what a log has read, without joining its pieces.

use bytes::{Buf as _, Bytes};

use super::{BatchHeader, HEADER_LEN, parse_header};

/// The whole batches at the start of these pieces, each with its own pieces.
pub fn in_pieces(pieces: Vec<Bytes>) -> Vec<(BatchHeader, Vec<Bytes>)> {
    let mut rest: Vec<Bytes> = pieces.into_iter().rev().collect();
    std::iter::from_fn(|| next(&mut rest)).collect()
}

/// Takes the next batch off `rest`, which has the pieces in reverse order.
fn next(rest: &mut Vec<Bytes>) -> Option<(BatchHeader, Vec<Bytes>)> {
    let mut head = [0; HEADER_LEN];
    let mut filled = 0;
    for piece in rest.iter().rev() {
        let length = piece.len().min(HEADER_LEN - filled);
        head.get_mut(filled..filled + length)?.copy_from_slice(piece.get(..length)?);
        filled += length;
        if filled == HEADER_LEN {
            break;
        }
    }
    let header = parse_header(head.get(..filled)?).ok()?;
    let (mut own, mut left) = (Vec::with_capacity(2), header.size());
    while left > 0 {
        let mut piece = rest.pop()?;
        if piece.len() > left {
            own.push(piece.slice(..left));
            piece.advance(left);
            rest.push(piece);
            break;
        }
        left -= piece.len();
        own.push(piece);
    }
    Some((header, own))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::batch::build;

    #[test]
    fn batches_are_found_wherever_the_pieces_end_and_a_cut_one_is_left_out() {
        let batch = |size| build(&[(None, Some(Bytes::from(vec![7; size])), 0)], -1, -1, -1);
        let batches = [batch(1), batch(200), batch(30)];
        let all = [batches.concat(), batch(9)[..70].to_vec()].concat();
        for size in 1..=all.len() {
            let found = in_pieces(all.chunks(size).map(Bytes::copy_from_slice).collect());
            assert_eq!(Vec::from_iter(found.iter().map(|(_, pieces)| pieces.concat())), batches, "{size}");
        }
    }
}
