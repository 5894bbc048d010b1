(ns dev.ariadne.checker.knossos.moves
  "The moves from a configuration, which both searches share. They include the optimizations that
  dev.ariadne.checker.knossos.linear describes."
  (:require [dev.ariadne.checker.knossos.configs :as configs]
            dev.ariadne.checker.knossos.problem
            dev.ariadne.checker.knossos.trail
            dev.ariadne.checker.knossos.transitions)
  (:import (dev.ariadne.checker.knossos.problem Problem)
           (dev.ariadne.checker.knossos.trail Trail)
           (dev.ariadne.checker.knossos.transitions Transitions)))

(set! *unchecked-math* :warn-on-boxed)

(definterface Moves
  (^long after [^longs from ^long state ^long op])
  (^void take [^longs from ^long op ^longs to ^long head])
  (^void observe [^longs config ^long state ^ints ops ^long start ^long end]))

(deftype OfProblem [^ints slots ^ints kinds ^booleans readers ^ints elders ^Transitions table ^Trail trail]
  Moves
  ;; Returns the state after op, or -1 if op is impossible, is already linearized, or must wait for an older equal
  ;; operation. A read-only operation is never next, because it is linearized as soon as it is legal.
  (after [_ from state op]
    (cond
      (aget readers op)                     -1
      (configs/holds? from (aget slots op)) -1
      :else
      (let [elder (aget elders op)]
        (if (and (<= 0 elder) (not (configs/holds? from (aget slots elder))))
          -1
          (.next table state (aget kinds op))))))

  ;; Copies from into to, linearizes op there, and sets the new head.
  (take [_ from op to head]
    (configs/copy! from to)
    (aset to 0 head)
    (aset to 1 (.add trail (aget from 1) op))
    (configs/mark! to (aget slots op)))

  ;; Linearizes the legal read-only operations of ops[start … end) in config. Nested whens avoid the boxing of and.
  (observe [_ config state ops start end]
    (loop [i start]
      (when (< i end)
        (let [op (aget ops i)]
          (when (aget readers op)
            (let [slot (aget slots op)]
              (when-not (configs/holds? config slot)
                (when (<= 0 (.next table state (aget kinds op)))
                  (configs/mark! config slot)
                  (aset config 1 (.add trail (aget config 1) op))))))
          (recur (inc i)))))))

(defn moves
  "Returns the moves of a problem, using the given transition table and trail store."
  [^Problem problem table trail]
  (OfProblem. (.-slots problem) (.-kinds problem) (.-readers problem) (.-elders problem) table trail))
