"""Fine-tunes a language model with Hugging Face's Trainer, and continues after a failure."""

import json
import os
import pathlib
import signal
import sys
import time

import torch
from transformers import (
    AutoModelForCausalLM,
    AutoTokenizer,
    Trainer,
    TrainerCallback,
    TrainingArguments,
    set_seed,
)

MODEL = "distilbert/distilgpt2"
CHECKPOINT_DIR = pathlib.Path(os.environ["CHECKPOINT_DIR"])
EVERY_SECONDS = int(os.environ["CHECKPOINT_EVERY_SECONDS"])


def is_complete(checkpoint):
    """Trainer writes into the checkpoint's final folder, and this file last."""
    try:
        json.loads((checkpoint / "trainer_state.json").read_text())
    except (FileNotFoundError, json.JSONDecodeError):
        return False
    return True


def last_complete_checkpoint():
    """Returns None at the first start, where resume_from_checkpoint=True fails. That option also chooses incomplete checkpoints."""
    complete = [folder for folder in CHECKPOINT_DIR.glob("checkpoint-*") if is_complete(folder)]
    newest = max(complete, key=lambda folder: int(folder.name.removeprefix("checkpoint-")), default=None)
    return newest and str(newest)


class Checkpointing(TrainerCallback):
    """Writes a checkpoint in each interval and after SIGTERM, and then exits with 143."""

    def __init__(self):
        self.saved_at = time.monotonic()
        self.signalled = False
        self.stopping = False

    def on_train_begin(self, args, state, control, **kwargs):
        signal.signal(signal.SIGTERM, self.on_sigterm)

    def on_sigterm(self, number, frame):
        self.signalled = True

    def on_step_end(self, args, state, control, **kwargs):
        is_due = time.monotonic() - self.saved_at >= EVERY_SECONDS
        reasons = torch.tensor([is_due, self.signalled], dtype=torch.int32, device=args.device)
        if torch.distributed.is_initialized():
            # All ranks must save after the same step.
            torch.distributed.all_reduce(reasons)
        self.stopping = bool(reasons[1])
        control.should_save = control.should_save or bool(reasons.any())

    def on_save(self, args, state, control, **kwargs):
        self.saved_at = time.monotonic()
        if not self.stopping:
            return
        if torch.distributed.is_initialized():
            # torchrun stops the rank that still writes when another one exits.
            torch.distributed.barrier()
        sys.exit(143)


def examples():
    tokenizer = AutoTokenizer.from_pretrained(MODEL)
    texts = [f"{number} plus {number} is {2 * number}." for number in range(10, 50)]
    return [{"input_ids": tokens, "labels": tokens} for tokens in tokenizer(texts)["input_ids"]]


set_seed(1)
trainer = Trainer(
    model=AutoModelForCausalLM.from_pretrained(MODEL),
    args=TrainingArguments(
        output_dir=str(CHECKPOINT_DIR),
        max_steps=12,
        per_device_train_batch_size=2,
        save_total_limit=2,
        logging_steps=1,
        disable_tqdm=True,
        use_cpu=not torch.cuda.is_available(),
    ),
    train_dataset=examples(),
    callbacks=[Checkpointing()],
)
trainer.train(resume_from_checkpoint=last_complete_checkpoint())
trainer.save_model(os.environ["OUTPUT_DIR"])
