//! Batches as a metadata log, as a snapshot and as `bootstrap.checkpoint`.

use bellwether_core::{MetadataImage, TopicDefaults, check_bootstrap};
use bellwether_wire::{Batch, batch};

/// Whatever image the batches give, its own snapshot must give the same one.
pub(crate) fn read(batches: &[Batch]) {
    let data = batches.iter().filter(|one| !one.header.is_control());
    let values: Vec<_> = data.flat_map(batch::records).flatten().filter_map(|record| record.value).collect();
    if values.is_empty() {
        return;
    }
    let _ = check_bootstrap(&values);
    let defaults = TopicDefaults::default();
    let mut image = MetadataImage::new(defaults);
    let replayed = batches.iter().all(|one| image.replay(one).is_ok()).then_some(image);
    for image in replayed.into_iter().chain(MetadataImage::restore(defaults, 100, &values)) {
        let Some(end) = image.offset().checked_add(1) else { continue };
        assert_eq!(MetadataImage::restore(defaults, end, &image.snapshot()), Ok(image));
    }
}
