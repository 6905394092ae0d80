#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""Runs tests/ui/person/run as if the part `editing` could not be done by keyboard, for test_judge.

The runner reads its seed and chooses its parts as always. Only the windows are left out.
"""
import os
import runpy
import sys


def run_without_windows(_wanted, _program, seed, by_keyboard):
    print(f"seed {seed}; by keyboard alone: {', '.join(by_keyboard)}")
    if "editing" not in by_keyboard:
        return 0
    print("     WaitRanOut: the focus does not reach Save\nFAIL editing.change_one_digit (60.0 s)")
    return 1


main = runpy.run_path(sys.argv[1])["main"]
main.__globals__.update(run_side_by_side=run_without_windows, missing_packages=list)
sys.argv = [sys.argv[1], os.devnull]
sys.exit(main())
