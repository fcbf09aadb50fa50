"""Fits y = 2a - 3b on two workers. Each sees only one of the inputs, so neither could learn both weights alone."""

import os
import time
from pathlib import Path

import torch

torch.distributed.init_process_group("gloo")
rank, checkpoint = torch.distributed.get_rank(), Path("/data", os.environ["RUN_NAME"])
model, done = torch.nn.Linear(2, 1, bias=False), 0
if checkpoint.exists():
    done, weights = torch.load(checkpoint)
    model.load_state_dict(weights)
print("starting at", done)
shared, optimizer = torch.nn.parallel.DistributedDataParallel(model), torch.optim.SGD(model.parameters(), lr=0.2)
for step in range(done + 1, 61):
    inputs = torch.randn(64, 2) * torch.eye(2)[rank]
    optimizer.zero_grad()
    torch.nn.functional.mse_loss(shared(inputs), inputs @ torch.tensor([[2.0], [-3.0]])).backward()
    optimizer.step()
    if rank == 0:
        torch.save((step, model.state_dict()), checkpoint.with_suffix(".part"))
        checkpoint.with_suffix(".part").replace(checkpoint)
    print("step", step)
    time.sleep(0 if done else 2)  # time for the test to kill a worker
print("weights", *(f"{weight:.2f}" for weight in model.weight[0].tolist()))
torch.distributed.barrier()
torch.distributed.destroy_process_group()
