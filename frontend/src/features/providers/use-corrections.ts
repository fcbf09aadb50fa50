/** The corrections being edited: each change can be undone, and the preview comes from the server. */
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useBlocker } from '@tanstack/react-router'
import { useState } from 'react'
import type { Corrected, Corrections } from '../../api/types'
import { sameJson } from '../../lib/form/values'
import { type CorrectionTarget, previewQuery, useCorrect } from './api/corrections'
import { withoutEmptyParts } from './rules/corrections'

const asJson = (corrections: Corrections) => JSON.parse(JSON.stringify(withoutEmptyParts(corrections)))

export function useCorrections(place: CorrectionTarget, start: Corrected) {
  const [opened, setOpened] = useState(start)
  const [saved, setSaved] = useState<Corrections>(start.corrections)
  const [steps, setSteps] = useState<Corrections[]>([start.corrections])
  const corrections = steps.at(-1) ?? {}
  const isChanged = !sameJson(asJson(corrections), asJson(saved))
  const [debounced] = useDebouncedValue(corrections, 300)
  const isStart = sameJson(asJson(debounced), asJson(start.corrections))
  const preview = useQuery({ ...previewQuery(place, withoutEmptyParts(debounced)), enabled: !isStart })
  const { save, list } = useCorrect(place)
  const guard = useBlocker({
    shouldBlockFn: () => isChanged && !save.isPending,
    enableBeforeUnload: () => isChanged,
    withResolver: true,
  })
  const change = (next: Corrections) => {
    save.reset()
    setSteps((before) => [...before.slice(-50), next])
  }
  return {
    corrections,
    seen: isStart ? start : (preview.data ?? start),
    problem: save.error ?? (isStart ? null : preview.error),
    isChanged,
    canUndo: steps.length > 1,
    change,
    undo: () => {
      save.reset()
      setSteps((before) => before.slice(0, -1))
    },
    save: async () => {
      if (isChanged) setOpened(await save.mutateAsync({ opened, body: withoutEmptyParts(corrections) }))
      setSaved(corrections)
    },
    isSaving: save.isPending,
    list,
    guard,
  }
}
