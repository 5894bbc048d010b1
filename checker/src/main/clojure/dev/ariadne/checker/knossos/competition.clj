(ns dev.ariadne.checker.knossos.competition
  "Runs the linear and wgl searches concurrently, because each is fast on histories that are hard for the other.

  The race counts steps, not seconds. Once one search has decided, the other may take at most as many steps. The
  search with fewer steps wins, and linear wins a tie. The result therefore does not depend on the computer, and the
  loser stops as soon as it has lost.

  For an example, see dev.ariadne.checker.knossos.linear, and use this namespace instead."
  (:require [dev.ariadne.checker.knossos.analysis :as analysis]
            [dev.ariadne.checker.knossos.budget :as budget]
            [dev.ariadne.checker.knossos.linear :as linear]
            [dev.ariadne.checker.knossos.wgl :as wgl])
  (:import (java.util.concurrent CompletableFuture ExecutionException Executor)
           (java.util.function Supplier)))

(set! *unchecked-math* :warn-on-boxed)

(defn- on-a-thread
  "Runs f on a new thread and returns its future."
  ^CompletableFuture [f]
  (CompletableFuture/supplyAsync
   (reify Supplier
     (get [_] (f)))
   (reify Executor
     (execute [_ task]
       (doto (Thread. task "ariadne-knossos")
         (.setDaemon true)
         (.start))))))

(defn- run
  "Runs a search. If it decides, its step count bounds the other search. If it throws, the other search stops."
  [search budget]
  (try
    (let [result (search)]
      (when (not= :unknown (:answer result))
        (budget/lower! budget (:steps result) "outrun"))
      result)
    (catch Throwable broken
      (budget/stop! budget "the other search broke")
      (throw broken))))

(defn- await-end [^CompletableFuture search budget]
  (try
    (.get search)
    (catch InterruptedException _
      (.interrupt (Thread/currentThread))
      (budget/stop! budget "interrupted")
      (.join search))
    (catch ExecutionException broken
      (throw (.getCause broken)))))

(defn search
  "Decides a problem; see dev.ariadne.checker.knossos.linear/search. If neither search decides, returns the result of
  the one that got farther."
  [problem fresh budget whole?]
  (when (.isInterrupted (Thread/currentThread))
    (budget/stop! budget "interrupted"))
  (let [there     (on-a-thread (fn [] (run #(linear/search problem fresh budget whole?) budget)))
        wgl       (run #(wgl/search problem fresh budget whole?) budget)
        linear    (await-end there budget)
        decided   (remove #(= :unknown (:answer %)) [linear wgl])]
    (cond
      (seq decided)                               (first (sort-by :steps decided))
      (<= (long (:at wgl)) (long (:at linear)))   linear
      :else                                       wgl)))

(defn analysis
  "Checks whether a history is linearizable. See dev.ariadne.checker.knossos.analysis for the options and the result."
  ([model history]      (analysis model history {}))
  ([model history opts] (analysis/analysis search linear/search model history opts)))
