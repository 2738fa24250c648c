//! Makes a failing history short.

/// Leaves out runs of steps, and then single steps, for as long as the history still fails.
pub fn shrink<Step: Clone>(
    mut steps: Vec<Step>,
    mut fails: impl FnMut(&[Step]) -> anyhow::Result<bool>,
) -> anyhow::Result<Vec<Step>> {
    let mut size = steps.len().div_ceil(2).max(1);
    loop {
        let before = steps.len();
        for start in (0..before).step_by(size).rev() {
            let shorter = [&steps[..start], &steps[steps.len().min(start + size)..]].concat();
            if fails(&shorter)? {
                steps = shorter;
            }
        }
        if size == 1 && steps.len() == before {
            return Ok(steps);
        }
        size = size.div_ceil(2);
    }
}

#[cfg(test)]
mod tests {
    use super::shrink;

    #[test]
    fn no_single_step_of_the_result_can_be_left_out() {
        // Each step up to 20 can go only after the one before it, which takes several passes.
        let fails = |steps: &[u32]| {
            let is_valid = steps.iter().all(|step| *step >= 20 || steps.contains(&(step + 1)));
            Ok(is_valid && steps.contains(&20) && steps.contains(&37))
        };
        assert_eq!(shrink((0..50).collect(), fails).unwrap(), [20, 37]);
    }
}
